/**
 * The in-process client: appends and reads record batches without a network connection. It works on a single-node
 * broker only.
 *
 * <pre>
 *   application threads ─► LocalClient ─► ring                LocalReader ◄─ segments (below the last stable offset)
 *                      └► LocalTransactionalProducer ─ a whole transaction as one atomic append: one journal entry
 * </pre>
 *
 * <p>A reader belongs to one thread. The client is thread-safe.
 */
@NullMarked
package io.splashdam.broker.local;

import org.jspecify.annotations.NullMarked;
