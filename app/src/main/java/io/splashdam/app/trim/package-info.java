/**
 * The command {@code splashdam delete-records}, which moves the log start offset of partitions, so that earlier records
 * are deleted.
 *
 * <pre>
 *   DeleteRecordsCommand (options) ─┬► OffsetsFile (Kafka's JSON) ────────┬► plan ─► Admin ─► table or JSON
 *                                   └► TopicOffsets (by time, or latest) ─┘
 * </pre>
 */
@NullMarked
package io.splashdam.app.trim;

import org.jspecify.annotations.NullMarked;
