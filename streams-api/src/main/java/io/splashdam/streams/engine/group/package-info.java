/**
 * Starts and stops the tasks of a thread as other instances come and go. {@link GroupMemberTasks} follows the
 * assignments of a group. {@link ElectedTasks} runs all its tasks while the instance is elected. The protocols of
 * groups are in {@code engine.kafka}.
 *
 * <p>Both classes are owned by a stream thread. {@link Instances} describes the assignment, and is immutable.
 */
@NullMarked
package io.splashdam.streams.engine.group;

import org.jspecify.annotations.NullMarked;
