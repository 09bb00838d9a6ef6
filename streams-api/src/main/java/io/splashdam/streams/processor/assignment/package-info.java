/**
 * Lets an application decide which instance runs which task (KIP-924). The leader of the group calls the
 * {@link io.splashdam.streams.processor.assignment.TaskAssignor} of {@code task.assignor.class} on a stream thread.
 */
@NullMarked
package io.splashdam.streams.processor.assignment;

import org.jspecify.annotations.NullMarked;
