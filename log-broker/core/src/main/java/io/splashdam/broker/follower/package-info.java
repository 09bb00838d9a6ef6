/**
 * Copies the logs of leaders to the replicas of this broker. A fetcher serves one leader. It has no thread: each step
 * runs on the thread that has finished the step before.
 *
 * <pre>
 *   fetch ─► response: check the batches ─► ring: append, flush ─► fetch from the flushed end ─► …
 *                └─► the logs differ: the broker truncates the log and adds the replica again
 * </pre>
 */
@NullMarked
package io.splashdam.broker.follower;

import org.jspecify.annotations.NullMarked;
