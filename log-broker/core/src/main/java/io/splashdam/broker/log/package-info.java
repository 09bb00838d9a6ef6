/**
 * The log of a partition. {@link io.splashdam.broker.log.PartitionLog} holds what readers see. {@code LogAppender},
 * {@code LogTruncator} and {@code LogRetention} change it, and {@code LogFlusher} forces its files. The packages around
 * it depend on each other in one direction:
 *
 * <pre>
 *   log.directory ─┬─► log.recovery ─┬─► log.journal ─► log ─► log.segment ─► log.disk
 *                  └─► log.cleaner ──┘
 * </pre>
 *
 * <p>An append is only in the page cache at first. The journal makes it durable. The checkpoint forces the segments
 * later, so that the journal can reuse its space. The append thread owns a log; any thread may read it.
 */
@NullMarked
package io.splashdam.broker.log;

import org.jspecify.annotations.NullMarked;
