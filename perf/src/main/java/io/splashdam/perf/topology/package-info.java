/**
 * Measures a topology on Splashdam's library or on Kafka Streams, and checks its results.
 *
 * <pre>
 *   Job ─ input ─► topics ─► TopologyHost (a child process, or this one) ─► output topic ─► OutputDigest
 *    └── results of the reference computation ────────────────────────────────────────────► OutputDigest, must be equal
 * </pre>
 *
 * The command's thread owns everything. Other threads only read the child's output, and send records at a rate.
 */
@NullMarked
package io.splashdam.perf.topology;

import org.jspecify.annotations.NullMarked;
