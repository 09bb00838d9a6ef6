/**
 * The log cleaner, which compacts the logs of topics with {@code cleanup.policy=compact}. It changes only segments that
 * the checkpoint covers. The package {@code compaction} decides which records are kept.
 *
 * <p>The cleaner thread owns all state. Logs can be written, read and truncated at the same time. Depends on {@code
 * log.journal} and the packages below it.
 */
@NullMarked
package io.splashdam.broker.log.cleaner;

import org.jspecify.annotations.NullMarked;
