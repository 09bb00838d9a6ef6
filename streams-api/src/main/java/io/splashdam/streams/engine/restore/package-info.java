/**
 * Restores the stores of tasks from their changelogs, and finds the offsets at which the tasks continue.
 *
 * <p>{@link TaskStores} runs on the thread of its caller, for which {@link ParallelDatabases} may open files. In a group, the caller is the thread of a {@link StateUpdater},
 * which also updates standby tasks, and passes each {@link RestoredTask} to the stream thread. Any thread may query the
 * {@link FollowedStores} meanwhile.
 */
@NullMarked
package io.splashdam.streams.engine.restore;

import org.jspecify.annotations.NullMarked;
