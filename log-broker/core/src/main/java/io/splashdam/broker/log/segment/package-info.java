/**
 * The segments of a log. A segment is a file of record batches with an offset index, a time index and a transaction
 * index, all in the formats of Apache Kafka.
 *
 * <pre>
 *   Segments    the segments of one log, the oldest first
 *   LogReader   finds records by offset or timestamp in them, and returns the batches as a LogSlice
 *   Digests     protect the headers of batches; a CheckedScanner and a LogSlice return only what matches them
 * </pre>
 *
 * <p>The append thread writes to the last segment, and the cleaner thread replaces older ones. Any thread may read.
 * Depends on {@code log.disk} and {@code record}.
 */
@NullMarked
package io.splashdam.broker.log.segment;

import org.jspecify.annotations.NullMarked;
