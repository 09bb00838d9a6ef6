/**
 * Restores the logs of a data directory at startup, so that they contain every acknowledged batch also after a crash.
 *
 * <pre>
 *   checkpoint ─► later journal entries ─► batches that the segments lack are written again ─► new checkpoint
 * </pre>
 *
 * <p>Used once, by the thread that opens the broker. Depends on {@code log.journal} and the packages below it.
 */
@NullMarked
package io.splashdam.broker.log.recovery;

import org.jspecify.annotations.NullMarked;
