/**
 * Decides which records of a compacted log are kept, by the rules of Kafka (KIP-58, KIP-98, KIP-354, KIP-534).
 *
 * <pre>
 *   CleanablePart   which part of the log can be cleaned, and whether that is due
 *   Transactions    which transactions in this part were aborted
 *   DirtyScan       reads the dirty batches and stores the newest offset of each key in KeyOffsets
 *   BatchFilter     reads all batches of the part; keeps, rewrites or drops each
 *   Expiry          which tombstones and transaction markers may be removed
 *   SegmentGroups   which segments are merged into one
 * </pre>
 *
 * <p>The classes use no files, clocks or threads. Each object is owned by the thread that cleans the log. Depends on
 * {@code record} and {@code producer}.
 */
@NullMarked
package io.splashdam.broker.compaction;

import org.jspecify.annotations.NullMarked;
