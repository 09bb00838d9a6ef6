/**
 * The clients of {@code perf soak}, which check that no record is lost, duplicated or changed.
 *
 * <pre>
 *   FlowProducer ─► topic ─► Readers (one consumer, or a group whose members come and go) ─► SequenceCheck
 *                     └─► application ─► topic ─► Readers ─► WindowCheck
 *   Visitors: short-lived topics, producers, groups and connections
 * </pre>
 *
 * Each client belongs to one thread of {@code Workers}. The checks are thread-safe.
 */
@NullMarked
package io.splashdam.perf.kafka.soak;

import org.jspecify.annotations.NullMarked;
