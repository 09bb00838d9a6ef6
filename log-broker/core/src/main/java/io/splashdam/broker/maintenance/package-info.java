/**
 * Runs the background work on the logs of a broker: retention, compaction, scrubbing and snapshots for backups.
 *
 * <p>The log cleaner and the scrubber have one thread each. The maintenance thread starts the other work. The thread-safe {@code
 * ExpiryClock} provides the time for everything that deletes by age.
 */
@NullMarked
package io.splashdam.broker.maintenance;

import org.jspecify.annotations.NullMarked;
