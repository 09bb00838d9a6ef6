package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import io.splashdam.broker.coordinator.group.consumer.MemberState;
import io.splashdam.broker.coordinator.group.consumer.RecordParts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the fields of Kafka's StreamsGroupTargetAssignmentMemberValue and
 * StreamsGroupCurrentMemberAssignmentValue.
 */
final class TasksFormat {
    private TasksFormat() {}

    static SchemaWriter write(SchemaWriter out, Tasks target) {
        target.roles().forEach(role -> write(out, role, null));
        return out.noTags();
    }

    static SchemaWriter write(SchemaWriter out, CurrentTasks current) {
        out.int32(current.epoch()).int32(current.previousEpoch()).int8(id(current.state()));
        for (Tasks tasks : List.of(current.assigned(), current.revoking())) {
            write(out, tasks.active(), current.activeSince());
            write(out, tasks.standby(), null);
            write(out, tasks.warmup(), null);
        }
        return out.noTags();
    }

    private static void write(SchemaWriter out, SortedSet<GroupTask> tasks, @Nullable Map<GroupTask, Integer> since) {
        out.compactArray(GroupTask.bySubtopology(tasks).entrySet(), each -> {
            out.compactString(each.getKey()).compactArray(each.getValue(), out::int32);
            if (since == null) {
                out.noTags();
            } else {
                SchemaWriter epochs = new SchemaWriter();
                epochs.compactArray(
                        each.getValue(),
                        partition -> epochs.int32(since.getOrDefault(new GroupTask(each.getKey(), partition), 0)));
                out.tag(RecordParts.FIRST_TAG, epochs);
            }
        });
    }

    /** The ids differ from those in the records of consumer groups. */
    private static int id(MemberState state) {
        return switch (state) {
            case STABLE -> 1;
            case UNREVOKED_PARTITIONS -> 2;
            case UNRELEASED_PARTITIONS -> 3;
            case UNKNOWN -> 127;
        };
    }

    static Tasks readTarget(SchemaReader in) {
        return readTasks(in, 0, new HashMap<>());
    }

    static CurrentTasks readCurrent(SchemaReader in) {
        int epoch = in.int32();
        int previousEpoch = in.int32();
        byte stateId = in.int8();
        MemberState state = Stream.of(MemberState.values())
                .filter(each -> id(each) == stateId)
                .findFirst()
                .orElse(MemberState.UNKNOWN);
        Map<GroupTask, Integer> since = new HashMap<>();
        return new CurrentTasks(
                epoch, previousEpoch, state, readTasks(in, epoch, since), readTasks(in, epoch, since), since);
    }

    private static Tasks readTasks(SchemaReader in, int memberEpoch, Map<GroupTask, Integer> activeSince) {
        Map<GroupTask, Integer> active = readRole(in, memberEpoch);
        activeSince.putAll(active);
        return new Tasks(
                new TreeSet<>(active.keySet()),
                new TreeSet<>(readRole(in, 0).keySet()),
                new TreeSet<>(readRole(in, 0).keySet()));
    }

    /**
     * Reads tasks with their assignment epochs.
     *
     * @param memberEpoch used for all tasks if the record has no epochs, as before Kafka 4.2
     */
    private static Map<GroupTask, Integer> readRole(SchemaReader in, int memberEpoch) {
        Map<GroupTask, Integer> tasks = new HashMap<>();
        int subtopologies = in.arrayLength();
        for (int i = 0; i < subtopologies; i++) {
            String subtopologyId = in.string();
            int[] partitions = in.int32s();
            SchemaReader field = in.tagged(RecordParts.FIRST_TAG);
            int[] epochs = field == null ? new int[0] : field.nullableInt32s();
            for (int j = 0; j < partitions.length; j++) {
                tasks.put(
                        new GroupTask(subtopologyId, partitions[j]),
                        epochs.length == partitions.length ? epochs[j] : memberEpoch);
            }
        }
        return tasks;
    }
}
