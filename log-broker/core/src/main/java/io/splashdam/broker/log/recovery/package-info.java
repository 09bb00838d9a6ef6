/**
 * Restores the logs of a data directory at startup, so that they contain every acknowledged batch also after a crash.
 *
 * <pre>
 *   checkpoint ─► later journal entries ─► batches that the segments lack are written again ─► new checkpoint
 * </pre>
 *
 * <p>A damaged header of the last journal entry is taken from its copy, and damaged batches in the journal are taken
 * from their segments. After damage to other headers, a single node refuses to start, and a node of a cluster repairs
 * the replicas that may have had batches there. After damage to the checkpoint, such a node repairs all its replicas.
 *
 * <p>Used once, by the thread that opens the broker. Depends on {@code log.journal} and the packages below it.
 */
@NullMarked
package io.splashdam.broker.log.recovery;

import org.jspecify.annotations.NullMarked;
