package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.app.CommandRun;
import io.splashdam.broker.Broker;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.StateRestoreListener;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls of a program with an embedded broker work on the nodes of a cluster, which run in this JVM. */
class EmbeddedNodeIT {
    private final String quorum = "1@127.0.0.1:" + FreePorts.next();
    private final List<String> rebuilds = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @Test
    @Tag("soak")
    void anApplicationKeepsItsStateInAClusterAndMovesToAnotherNode() throws Exception {
        try (Splashdam single = Splashdam.open(directory.resolve("1"));
                KafkaStreams app = start(single)) {
            addAndExpect(single, 1);
        }
        try (Splashdam first = node(1).quorum(quorum).open();
                KafkaStreams active = start(first)) {
            addAndExpect(first, 2);
            try (Splashdam second = node(2).join(first.listen(0)).open();
                    KafkaStreams standby = start(second)) {
                addAndExpect(second, 3);
                NodeState.awaitStored(directory.resolve("state-2/sums"));
                assertThatThrownBy(() -> standby.store("totals").get("a"))
                        .hasMessageContaining("not active on this node");
                active.close();
                addAndExpect(second, 4);
                assertThat(standby.store("totals").get("a")).isEqualTo(4L);
            }
        }
        assertThat(rebuilds).isEmpty();
    }

    @Test
    @Tag("soak")
    void anApplicationOnSecuredNodesNeedsNoSettings() throws Exception {
        String first = directory.resolve("1").toString();
        assertThat(CommandRun.of("secure", "--data", first).exitCode()).isZero();
        assertThat(CommandRun.of("secure", "--data", directory.resolve("2").toString(), "--from", first)
                        .exitCode())
                .isZero();

        anApplicationKeepsItsStateInAClusterAndMovesToAnotherNode();
    }

    @Test
    @Tag("soak")
    void aPipelineRunsAndIsRecalculatedInsideANode() throws Exception {
        var text = Consumed.with(Serdes.String(), Serdes.String());
        PipelineBuilder words = Pipeline.builder("words")
                .source("lines", LogFiles.of(Files.writeString(directory.resolve("lines"), "a\nb\na\n")))
                .application(
                        "split",
                        builder -> builder.stream("lines", text)
                                .selectKey((key, word) -> word)
                                .to("keyed"))
                .application(
                        "count",
                        builder -> builder.stream("keyed", text).groupByKey().count(Materialized.as("n")))
                .set("default.key.serde", Serdes.String());
        try (Splashdam node = node(1).quorum(quorum).open()) {
            for (int run = 0; run < 2; run++) {
                try (Pipeline pipeline = words.build(Embedded.on(node))) {
                    pipeline.recalculate(new RecalculateOptions().all());
                    assertThat(pipeline.run(new RunOptions().closeWindows())
                                    .application("count")
                                    .read())
                            .isEqualTo(3);
                    assertThat(pipeline.app("count").store("n").get("a")).isEqualTo(2L);
                }
            }
        }
    }

    @Test
    void aNewApplicationSharesItsTasksAmongTheNodes() {
        try (Splashdam first = node(1).quorum(quorum).open();
                Splashdam second = node(2).join(first.listen(0)).open();
                KafkaStreams one = start(first);
                KafkaStreams other = start(second)) {
            Eventually.holds(
                    "each node has half of the tasks",
                    () -> assertThat(List.of(one, other))
                            .allSatisfy(app -> assertThat(app.metadataForLocalThreads())
                                    .flatMap(thread -> thread.activeTasks())
                                    .hasSize(3)));
            addAndExpect(first, 1);
            assertThat(CommandRun.of(
                                    "consume",
                                    "--topic",
                                    "sums-totals-repartition",
                                    "-b",
                                    first.listen(0),
                                    "--from-beginning",
                                    "--exit-at-end",
                                    "--value-format",
                                    "long")
                            .out()
                            .lines())
                    .as("the rows of the blocks")
                    .hasSize(26)
                    .containsOnly("1");
            one.close();
            addAndExpect(second, 2);
        }
    }

    @Test
    void aJoinWithATableKeepsItsResultsOnANode() throws InterruptedException {
        Serde<String> text = Serdes.String();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders")
                // A slow function, during which the table can be read to its end.
                .peek((order, item) -> LockSupport.parkNanos(1_000_000_000))
                .selectKey((order, item) -> item)
                .join(builder.table("prices"), (item, price) -> price)
                .to("paid");
        StreamsConfig config =
                StreamsConfig.of("shop").with("default.key.serde", text).with("default.value.serde", text);
        try (Splashdam node = node(1).quorum(quorum).open()) {
            List.of("orders", "prices", "paid").forEach(topic -> node.client().createTopic(topic, 1, Map.of()));
            try (var prices = TopicWriter.of(node, "prices", text, text);
                    var orders = TopicWriter.of(node, "orders", text, text)) {
                prices.write("tea", "old price", 1);
                orders.write("order", "tea", 2);
                prices.write("tea", "new price", 3);
            }
            try (var app = new KafkaStreams(builder.build(), config, Embedded.on(node))) {
                app.start();
                assertThat(app.awaitCaughtUp(Eventually.LIMIT)).isTrue();
            }
            Eventually.holds(
                    "there is a result",
                    () -> assertThat(TopicReader.latest(node, "paid", text, text))
                            .isNotEmpty());
            assertThat(TopicReader.latest(node, "paid", text, text)).containsEntry("tea", "old price");
        }
    }

    @Test
    void theClientFollowsLeadersAndCoordinators() {
        // With the default, the writes would stop when one of the two nodes does.
        try (Splashdam first =
                        node(1).quorum(quorum).set("min.insync.replicas", "1").open();
                Splashdam second = node(2).join(first.listen(0)).open()) {
            LocalClient client = Broker.of(first).client();
            second.client().createTopic("numbers", 2, Map.of());
            assertThat(client.createTopicIfAbsent("numbers", 2, Map.of())).isFalse();
            int partition =
                    client.cluster().topic("numbers").assignment().get(0).leader() == 2 ? 0 : 1;
            Map<TopicPartition, Long> offsets = Map.of(new TopicPartition("numbers", partition), 7L);
            // The commits are repeated until the coordinator has been elected, and the last one must win.
            CompletableFuture.allOf(LongStream.rangeClosed(0, 50)
                            .mapToObj(i -> Broker.of(second)
                                    .client()
                                    .groupOffsets()
                                    .commit("group", Map.of(new TopicPartition("numbers", partition), 57 - i)))
                            .toArray(CompletableFuture[]::new))
                    .join();
            assertThat(client.groupOffsets().committed("group").join()).isEqualTo(offsets);
            assertThat(client.groupOffsets()
                            .commit("group", offsets)
                            .thenApply(done -> client.groupOffsets()
                                    .commit("group", offsets)
                                    .join()))
                    .as("a callback can wait for a response on the same connection")
                    .succeedsWithin(Duration.ofSeconds(30));

            CompletableFuture<Void> failover = CompletableFuture.runAsync(second::close);
            long count = 0;
            try (var writer = TopicWriter.of(first, "numbers", Serdes.Long(), Serdes.Long())) {
                while (count < 10 || !failover.isDone()) {
                    writer.write(null, count, count);
                    writer.write(null, count, count);
                    writer.flush();
                    count++;
                }
            }

            List<Long> read = new ArrayList<>();
            TopicReader.forEach(first, "numbers", Serdes.Long(), Serdes.Long(), (key, value) -> read.add(value));
            assertThat(read)
                    .isEqualTo(LongStream.concat(LongStream.range(0, count), LongStream.range(0, count))
                            .boxed()
                            .toList());
            assertThat(client.groupOffsets().committed("group").join()).isEqualTo(offsets);
            assertThat(client.offsetForTime("numbers", partition, 5)).isEqualTo(5);
            assertThat(client.offsetForTime("numbers", partition, count)).isEqualTo(count);
            assertThat(client.deleteRecordsBefore("numbers", partition, 3).join())
                    .isEqualTo(3);
            assertThat(client.beginningOffset("numbers", partition)).isEqualTo(3);
            assertThatThrownBy(() -> client.reader("numbers", partition, 0).poll(100, 0))
                    .hasMessageContaining("OFFSET_OUT_OF_RANGE");
            assertThatThrownBy(() -> client.endOffset("missing", 0)).hasMessageContaining("Create it first");
            assertThatThrownBy(() -> client.append("numbers", 0, ByteBuffer.allocate(70)))
                    .isInstanceOf(LocalException.class);
        }
    }

    @Test
    void writersAndReadersWorkOnThreeNodesWhileOneStops() {
        Serde<String> text = Serdes.String();
        try (Splashdam first = node(1).quorum(quorum).open();
                Splashdam second = node(2).join(first.listen(0)).open();
                Splashdam third = node(3).join(first.listen(0)).open()) {
            for (Splashdam node : List.of(third, second, first)) {
                node.client().createTopicIfAbsent("orders", 3, Map.of("max.message.bytes", "2000"));
                node.client().createTopicIfAbsent("paid", 1, Map.of());
            }
            assertThat(second.client().listTopics()).containsExactly("orders", "paid");
            assertThat(second.client().describeTopic("orders").partitions())
                    .allSatisfy(partition -> assertThat(partition.replicas()).containsOnly(1, 2, 3));
            var orders = TopicWriter.of(second, "orders", text, text);
            var paid = TopicWriter.of(second, "paid", text, text);
            assertThatThrownBy(() -> orders.write("k", "future", Long.MAX_VALUE))
                    .isInstanceOf(InvalidTimestampException.class);
            TopicWriter.writeAtomically(List.of(orders.prepare("k", "read"), paid.prepare("a", "1")));
            try (var reader = TopicReader.of(third, "orders", text, text, "mailer")) {
                assertThat(reader.poll(Eventually.LIMIT)).hasSize(1);
                reader.commit();
            }

            var reader = TopicReader.of(first, "orders", text, text, "mailer");
            third.client().growTopic("orders", 4);
            var pending = TopicWriter.of(third, "orders", text, text);
            Map<String, String> expected = new HashMap<>();
            var acks = LongStream.range(0, 2000)
                    .mapToObj(i -> pending.write("k" + i, "pending"))
                    .toList();
            CompletableFuture<Void> failover = CompletableFuture.runAsync(third::close);
            do {
                expected.put(orders.write(null, "plain").join().toString(), "plain");
                var atomic = List.of(orders.prepare(null, "atomic"), paid.prepare("b", "2"));
                expected.put(TopicWriter.writeAtomically(atomic).get(0).toString(), "atomic");
            } while (!failover.isDone());
            acks.forEach(ack -> expected.put(ack.join().toString(), "pending"));
            var many = Collections.nCopies(500, orders.prepare("k", "several batches"));
            TopicWriter.writeAtomically(many).forEach(ack -> expected.put(ack.toString(), "several batches"));

            Map<String, String> read = new HashMap<>();
            Eventually.holds("all records are read", () -> {
                reader.poll(Duration.ZERO)
                        .forEach(each -> read.put("orders-" + each.partition() + "@" + each.offset(), each.value()));
                assertThat(read).isEqualTo(expected).containsKey("orders-3@0");
                assertThat(TopicReader.latest(first, "paid", text, text)).containsOnlyKeys("a", "b");
            });
        }
    }

    @Test
    void aNodeStopsWaitingForItsClusterAfterTheTimeout() {
        NodeBuilder node = node(2).join(FreePorts.nextAddress()).timeout(Duration.ofMillis(50));

        assertThatThrownBy(node::open)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("start the other nodes");
    }

    private NodeBuilder node(int id) {
        return Splashdam.node(directory.resolve(String.valueOf(id)))
                .id(id)
                .listen(FreePorts.nextAddress())
                .set("offsets.topic.num.partitions", "4")
                .set("transaction.state.log.num.partitions", "4")
                .set("log.retention.ms", "-1");
    }

    private KafkaStreams start(Splashdam node) {
        node.client().createTopicIfAbsent("lines", 3, Map.of());
        node.client().createTopicIfAbsent("sums", 3, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        SumPrograms.addUp(builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String())), "sums");
        StreamsConfig config = StreamsConfig.of("sums")
                .with(
                        "state.dir",
                        directory.resolve(
                                "state-" + Broker.of(node).client().cluster().nodeId()))
                .with("state.flush.interval.ms", 200);
        KafkaStreams app = new KafkaStreams(
                builder.build(),
                config,
                Embedded.on(node, Map.of("heartbeat.interval.ms", 100, "fetch.max.wait.ms", 20)));
        app.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(
                    org.apache.kafka.common.TopicPartition changelog, String store, long from, long to, String reason) {
                if (!reason.isEmpty() && to > from) {
                    rebuilds.add(changelog + ": " + reason);
                }
            }
        });
        app.start();
        return app;
    }

    private static void addAndExpect(Splashdam node, long sum) {
        try (var writer = TopicWriter.of(node, "lines", Serdes.String(), Serdes.String())) {
            for (char key = 'a'; key <= 'z'; key++) {
                writer.write(null, key + " 1", System.currentTimeMillis());
            }
        }
        Eventually.holds(
                "all sums are " + sum,
                () -> assertThat(TopicReader.latest(node, "sums", Serdes.String(), Serdes.Long())
                                .values())
                        .hasSize(26)
                        .containsOnly(sum));
    }
}
