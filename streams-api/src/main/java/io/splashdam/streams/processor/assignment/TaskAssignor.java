package io.splashdam.streams.processor.assignment;

import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.common.Configurable;

/**
 * Assigns tasks to the instances of an application (KIP-924). Each stream thread creates the class that
 * {@code task.assignor.class} names, and calls it when it leads the group. It is not used with
 * {@code group.protocol=streams}.
 */
public interface TaskAssignor extends Configurable {
    /** Describes why an assignment is invalid. The leader's thread then fails. */
    enum AssignmentError {
        /** The assignment is valid. */
        NONE,
        /** Several instances are to run the same task. */
        ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES,
        /** A task without stores has a standby. */
        INVALID_STANDBY_TASK,
        /** An instance of the group has no assignment, not even an empty one. */
        MISSING_PROCESS_ID,
        /** An assignment is for an instance that is not in the group. */
        UNKNOWN_PROCESS_ID,
        /** An assigned task does not exist. */
        UNKNOWN_TASK_ID
    }

    /** Returns one assignment for each instance. The tasks of an instance are then distributed among its threads. */
    TaskAssignment assign(ApplicationState applicationState);

    /** Called after {@link #assign} with what the consumers receive. The assignment is empty if there is an error. */
    default void onAssignmentComputed(
            GroupAssignment assignment, GroupSubscription subscription, AssignmentError error) {}

    @Override
    default void configure(Map<String, ?> configs) {}

    /** Holds the result of an assignor. */
    class TaskAssignment {
        private final Collection<KafkaStreamsAssignment> assignment;

        /** Creates a result. The collection is not copied. */
        public TaskAssignment(Collection<KafkaStreamsAssignment> assignment) {
            this.assignment = assignment;
        }

        /** Returns the assignments of the instances. */
        public Collection<KafkaStreamsAssignment> assignment() {
            return assignment;
        }
    }
}
