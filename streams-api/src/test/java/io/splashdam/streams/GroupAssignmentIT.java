package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.errors.MissingSourceTopicException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import io.splashdam.streams.errors.TaskAssignmentException;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.StandbyUpdateListener;
import io.splashdam.streams.processor.StateRestoreListener;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.ApplicationState;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment;
import io.splashdam.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import io.splashdam.streams.processor.assignment.KafkaStreamsState;
import io.splashdam.streams.processor.assignment.ProcessId;
import io.splashdam.streams.processor.assignment.TaskAssignmentUtils;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How running instances share their tasks: assignors, warm-ups, listeners, and topics that change. */
class GroupAssignmentIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final TaskId FIRST = new TaskId(0, 0);
    private static final TaskId SECOND = new TaskId(0, 1);

    @TempDir
    Path temp;

    private final Splashdam splashdam = Splashdam.inMemory();
    private final String bootstrap = splashdam.listen(0);
    private final List<Object> events = new CopyOnWriteArrayList<>();

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private KafkaStreams instance(String name, StreamsBuilder builder, Map<String, Object> settings) {
        Properties properties = new Properties();
        properties.put("application.id", "app");
        properties.put("bootstrap.servers", bootstrap);
        properties.put("state.dir", temp.resolve(name).toString());
        properties.put("client.tag.name", name);
        properties.put("heartbeat.interval.ms", 50);
        properties.put("metadata.max.age.ms", 100);
        properties.put("default.key.serde", Serdes.String());
        properties.put("default.value.serde", Serdes.String());
        properties.put("events", events);
        properties.putAll(settings);
        KafkaStreams streams = new KafkaStreams(builder.build(), properties);
        streams.setUncaughtExceptionHandler(failure -> {
            events.add(failure);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        return streams;
    }

    private StreamsBuilder table() {
        splashdam.client().createTopicIfAbsent("rows", 2, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("rows", Materialized.as("rows"));
        return builder;
    }

    private void write(String topic, int count, String value) {
        try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
            IntStream.range(0, count).forEach(i -> writer.write(topic + i, value, 1));
        }
    }

    private static void awaitActive(KafkaStreams streams, int count) {
        await().atMost(PATIENCE)
                .until(() -> streams.state() == KafkaStreams.State.RUNNING
                        && active(streams).size() == count);
    }

    private static List<TaskId> active(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .map(TaskMetadata::taskId)
                .toList();
    }

    private void awaitEvent(Object expected) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(events).contains(expected));
    }

    @Test
    void movingTheOnlyTaskOfATopicIsNoWarning() {
        StreamsBuilder builder = new StreamsBuilder();
        for (String topic : List.of("left", "right")) {
            splashdam.client().createTopicIfAbsent(topic, 1, Map.of());
            builder.stream(topic).foreach((key, value) -> {});
        }
        try (var logged = new LogCapture();
                KafkaStreams one = instance("a", builder, Map.of());
                KafkaStreams two = instance("b", builder, Map.of())) {
            one.start();
            awaitActive(one, 2);
            two.start();
            awaitActive(two, 1);
            assertThat(logged.text()).doesNotContain("are not assigned");
        }
    }

    @Test
    void patternFindsTopicsThatAreCreatedLater() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(Pattern.compile("orders-.*")).foreach((key, value) -> events.add(key));
        try (KafkaStreams streams = instance("a", builder, Map.of())) {
            streams.start();
            awaitActive(streams, 0);
            splashdam.client().createTopicIfAbsent("orders-de", 1, Map.of());
            write("orders-de", 1, "v");
            awaitEvent("orders-de0");
            splashdam.client().createTopicIfAbsent("orders-fr", 3, Map.of());
            write("orders-fr", 9, "v");
            await().atMost(PATIENCE).until(() -> events.size() >= 10);
        }
        assertThat(events).hasSize(10).doesNotHaveDuplicates();
    }

    @Tag("soak")
    @Test
    void twoInstancesFindNewPartitionsAndNoticeADeletedTopic() throws Exception {
        splashdam.client().createTopicIfAbsent("in", 2, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in").foreach((key, value) -> events.add(key));
        // The leader checks rarely, so that the instances disagree for a while. A transactional producer would make
        // the broker create the deleted topic again.
        try (KafkaStreams one = instance(
                        "a", builder, Map.of("processing.guarantee", "at_least_once", "metadata.max.age.ms", 300_000));
                KafkaStreams two = instance("b", builder, Map.of("processing.guarantee", "at_least_once"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            one.start();
            awaitActive(one, 2);
            two.start();
            awaitActive(two, 1);
            admin.createPartitions(Map.of("in", NewPartitions.increaseTo(6)))
                    .all()
                    .get();
            write("in", 60, "v");
            awaitActive(one, 3);
            awaitActive(two, 3);
            await().atMost(PATIENCE).until(() -> events.size() >= 60);
            assertThat(events).hasSize(60).doesNotHaveDuplicates();

            admin.deleteTopics(List.of("in")).all().get();
            await().atMost(PATIENCE).until(() -> two.state() == KafkaStreams.State.ERROR);
            assertThat(events).hasAtLeastOneElementOfType(MissingSourceTopicException.class);
        }
    }

    @Tag("soak")
    @Test
    void statefulTaskMovesAfterItsWarmUp() {
        Map<String, Object> settings = Map.of("acceptable.recovery.lag", 10);
        try (KafkaStreams one = instance("a", table(), settings);
                KafkaStreams two = instance("b", table(), settings)) {
            write("rows", 1_000, "v");
            one.start();
            await().atMost(PATIENCE).until(() -> one.awaitCaughtUp(PATIENCE));
            two.setStandbyUpdateListener(new RecordingListener());
            two.start();
            awaitActive(two, 1);
            awaitActive(one, 1);

            assertThat(events).startsWith("start 0", "batch").endsWith("PROMOTED at the end");
        }
    }

    private final class RecordingListener implements StandbyUpdateListener {
        @Override
        public void onUpdateStart(TopicPartition changelog, String store, long startingOffset) {
            events.add("start " + startingOffset);
        }

        @Override
        public void onBatchLoaded(TopicPartition changelog, String store, TaskId task, long last, long size, long end) {
            events.add("batch");
        }

        @Override
        public void onUpdateSuspended(
                TopicPartition changelog, String store, long offset, long end, SuspendReason reason) {
            events.add(reason + (offset == end - 1 ? " at the end" : " before the end"));
        }
    }

    @Tag("soak")
    @Test
    void restorationIsSuspendedByACloseAndContinuedLater() throws InterruptedException {
        try (KafkaStreams first = instance("a", table(), Map.of())) {
            write("rows", 20_000, "v".repeat(1_000));
            first.start();
            assertThat(first.awaitCaughtUp(PATIENCE)).isTrue();
        }
        try (KafkaStreams second = instance("b", table(), Map.of())) {
            second.setGlobalStateRestoreListener(new StateRestoreListener() {
                @Override
                public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {
                    second.close(Duration.ZERO);
                    await().atMost(PATIENCE)
                            .until(() -> second.unwrap(Lifecycle.class).aliveThreads() == 0);
                }

                @Override
                public void onRestoreSuspended(TopicPartition changelog, String store, long total) {
                    events.add("suspended");
                }
            });
            second.start();
            awaitEvent("suspended");
        }
        try (KafkaStreams third = instance("b", table(), Map.of())) {
            third.start();
            awaitActive(third, 2);
            ReadOnlyKeyValueStore<String, String> rows = third.store("rows");
            try (var all = rows.all()) {
                assertThat(all).toIterable().hasSize(20_000);
            }
        }
    }

    /** Gives all tasks to the instance that is named last. Its first result for two instances requests another rebalance. */
    public static class LastInstance implements TaskAssignor {
        List<Object> events = List.of();
        private boolean hasFollowedUp;

        // The test has put this list into the settings.
        @SuppressWarnings("unchecked")
        @Override
        public void configure(Map<String, ?> configs) {
            events = (List<Object>) configs.get("events");
        }

        @Override
        public TaskAssignment assign(ApplicationState state) {
            Map<ProcessId, KafkaStreamsAssignment> assignments = TaskAssignmentUtils.identityAssignment(state);
            KafkaStreamsState last = Collections.max(
                    state.kafkaStreamsStates(true).values(),
                    Comparator.comparing(each -> each.clientTags().get("name")));
            if (assignments.size() == 2 && !hasFollowedUp) {
                hasFollowedUp = true;
                assignments.computeIfPresent(last.processId(), (id, same) -> same.withFollowupRebalance(Instant.EPOCH));
                return new TaskAssignment(assignments.values());
            }
            assignments.replaceAll((id, any) -> KafkaStreamsAssignment.of(id, Set.of()));
            state.allTasks()
                    .keySet()
                    .forEach(task -> assignments
                            .get(last.processId())
                            .assignTask(new AssignedTask(task, AssignedTask.Type.ACTIVE)));
            return new TaskAssignment(assignments.values());
        }

        @Override
        public void onAssignmentComputed(
                GroupAssignment assignment, GroupSubscription subscription, AssignmentError error) {
            events.add(error);
        }
    }

    /** Assigns nothing, not even an empty set of tasks. */
    public static final class Forgetful extends LastInstance {
        @Override
        public TaskAssignment assign(ApplicationState state) {
            return new TaskAssignment(List.of());
        }
    }

    @Tag("soak")
    @Test
    void assignorOfTheApplicationDecides() {
        Map<String, Object> settings = Map.of("task.assignor.class", LastInstance.class.getName());
        try (KafkaStreams one = instance("a", table(), settings);
                KafkaStreams two = instance("b", table(), settings)) {
            one.start();
            awaitActive(one, 2);
            two.start();
            awaitActive(two, 2);

            assertThat(active(two)).containsExactlyInAnyOrder(FIRST, SECOND);
            assertThat(active(one)).isEmpty();
            assertThat(events).containsOnly(TaskAssignor.AssignmentError.NONE);
        }
    }

    @Test
    void invalidAssignmentStopsTheLeader() {
        try (KafkaStreams streams = instance("a", table(), Map.of("task.assignor.class", Forgetful.class.getName()))) {
            streams.start();
            await().atMost(PATIENCE).until(() -> streams.state() == KafkaStreams.State.ERROR);
        }
        assertThat(events).hasSize(2).first().isEqualTo(TaskAssignor.AssignmentError.MISSING_PROCESS_ID);
        assertThat(events).last().isInstanceOf(TaskAssignmentException.class);
    }

    @Test
    void invalidSettingsAreRejectedBeforeTheStart() {
        Map.of(
                        "group.protocol",
                        "consumer",
                        "task.assignor.class",
                        "Missing",
                        "rack.aware.assignment.tags",
                        "zone",
                        "max.warmup.replicas",
                        "0")
                .forEach((key, value) -> assertThatThrownBy(() -> instance("a", table(), Map.of(key, value)))
                        .isInstanceOf(ConfigException.class)
                        .hasMessageContaining(key));
    }

    @Tag("soak")
    @Test
    void streamsGroupSharesTasksAndShutsDownTogether() {
        StreamsBuilder builder = new StreamsBuilder();
        splashdam.client().createTopicIfAbsent("rows", 2, Map.of());
        builder.table("rows", Materialized.as("rows")).toStream().foreach((key, value) -> {
            throw new ArithmeticException();
        });
        Map<String, Object> settings = Map.of("group.protocol", "streams", "application.server", "here:1");
        try (KafkaStreams one = instance("a", builder, settings);
                KafkaStreams two =
                        instance("b", builder, Map.of("group.protocol", "streams", "application.server", "here:2"))) {
            for (KafkaStreams each : List.of(one, two)) {
                each.setUncaughtExceptionHandler(failure -> StreamThreadExceptionResponse.SHUTDOWN_APPLICATION);
                each.start();
            }
            awaitActive(one, 1);
            awaitActive(two, 1);
            await().atMost(PATIENCE)
                    .until(() -> one.streamsMetadataForStore("rows").size() == 2);
            write("rows", 1, "v");
            await().atMost(PATIENCE)
                    .until(() -> one.state() == KafkaStreams.State.ERROR && two.state() == KafkaStreams.State.ERROR);
        }
        try (KafkaStreams repaired = instance("a", table(), settings)) {
            repaired.start();
            awaitActive(repaired, 2);
        }
    }
}
