package io.splashdam.connect.kill;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs all connectors at once, with small commits. It is also the program that is killed: {@code Connectors DIR URL|-
 * RECEIVER CLUSTER}.
 */
final class Connectors {
    static final ConnectSettings SETTINGS = ConnectSettings.parse(Map.of(
            "commit.max.bytes", "1500",
            "commit.interval.ms", "10",
            "poll.interval.ms", "10",
            "errors.retry.timeout.ms", "-1",
            "errors.retry.delay.max.ms", "200"));

    private static final Map<String, Object> CLIENT = Map.of("cluster.timeout.ms", 5000);

    private Connectors() {}

    /** Returns a sink whose files get several commits, and end by size as well as by time. */
    static FileSink files(Path directory) {
        return FileSink.into(directory).withRollBytes(2_000).withRollMs(300);
    }

    public static void main(String[] args) throws InterruptedException {
        Splashdam splashdam = Splashdam.open(Path.of(args[0], "data"));
        start(splashdam, Path.of(args[0]), args[1], args[2], args[3]);
        System.out.println("running");
        Thread.sleep(Long.MAX_VALUE);
    }

    /**
     * Sets up all connectors.
     *
     * @param url the URL of the database, or {@code -} if there is none
     * @param receiver the address of the HTTP server
     * @param cluster the address of the other cluster
     */
    static ConnectRunner start(Splashdam splashdam, Path temp, String url, String receiver, String cluster) {
        for (String topic : List.of("lines", "files", "tables", "rows", "changed")) {
            splashdam.client().createTopicIfAbsent(topic, 1, Map.of());
        }
        ConnectRunner runner = new ConnectRunner("killed", Embedded.on(splashdam));
        LogFiles tail = LogFiles.of(temp.resolve("input.log")).withRotationWaitMs(50);
        runner.source("tail", "lines", tail.as(new JsonLines(null)), SETTINGS);
        DataFiles inbox = DataFiles.feed(temp.resolve("inbox"))
                .movingTo(temp.resolve("inbox").resolve("done"))
                .as(new WholeFiles())
                .withSettleMs(0);
        runner.source("inbox", "files", inbox, SETTINGS);
        DataFiles tables = DataFiles.feed(temp.resolve("tables"))
                .movingTo(temp.resolve("tables").resolve("done"))
                .withSettleMs(0);
        runner.source("tables", "tables", tables.as(CsvLines.of(null)), SETTINGS);
        for (String topic : List.of("lines", "files", "tables")) {
            runner.sink(topic + "-out", List.of(topic), files(temp.resolve("out-" + topic)), SETTINGS);
        }
        URI server = URI.create(receiver);
        HttpSink bulk = HttpSink.bulk(server, "killed").withTimeoutMs(500);
        runner.sink("bulk", List.of("lines"), bulk, SETTINGS);
        HttpSink single = HttpSink.single(server).withTimeoutMs(500);
        runner.sink("single", List.of("files"), single, SETTINGS);
        splashdam.client().createTopicIfAbsent("orders", 3, Map.of());
        TopicSource there = new TopicSource(() -> KafkaCluster.at(cluster, CLIENT), "orders");
        runner.source("mirror", "orders", there, SETTINGS);
        runner.sink("orders-out", List.of("orders"), files(temp.resolve("out-orders")), SETTINGS);
        if (!url.equals("-")) {
            Database database = Database.at(url, "splashdam", "");
            runner.source("rows", "rows", JdbcSource.of(database, "source_rows", "id"), SETTINGS);
            runner.source(
                    "changed",
                    "changed",
                    JdbcSource.of(database, "source_rows", "id").withTimestamp("changed", Duration.ZERO),
                    SETTINGS);
            runner.sink("rows-out", List.of("rows"), files(temp.resolve("out-rows")), SETTINGS);
            runner.sink("changed-out", List.of("changed"), files(temp.resolve("out-changed")), SETTINGS);
            runner.sink("table", List.of("lines"), JdbcSink.into(database, "sink_rows", List.of("n")), SETTINGS);
            runner.sink(
                    "upserts",
                    List.of("lines"),
                    JdbcSink.into(database, "sink_latest", List.of("k", "n")).upserting("k"),
                    SETTINGS);
        }
        return runner;
    }
}
