package io.splashdam.console.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Input;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.Site;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.console.Browser;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applications and connectors that are connected over TCP report to the broker. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemoteReportsIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Map<String, String> STREAMS_PROTOCOL = Map.of("group.protocol", "streams");

    private final Splashdam splashdam = Splashdam.inMemory(Map.of(
            "console.listener",
            "127.0.0.1:0",
            "group.streams.min.heartbeat.interval.ms",
            "200",
            "group.streams.heartbeat.interval.ms",
            "200"));
    private final String bootstrap = splashdam.listen(0);
    private final Site site = Broker.of(splashdam).site();
    private final KafkaCluster cluster = KafkaCluster.at(bootstrap, Map.of());

    private final List<AutoCloseable> running = new ArrayList<>();

    @BeforeAll
    void start(@TempDir Path temp) throws IOException {
        splashdam.client().createTopic("lines", 1, Map.of());
        var connectors = new ConnectRunner("copy", cluster);
        running.add(connectors);
        running.add(OwnWordCount.start("silent", bootstrap, temp, Map.of("enable.metrics.push", false)));
        running.add(ApacheWordCount.start("apache", bootstrap, temp, STREAMS_PROTOCOL));
        running.add(OwnWordCount.start("own", bootstrap, temp, STREAMS_PROTOCOL));
        connectors.source(
                "in",
                "lines",
                LogFiles.of(Files.writeString(temp.resolve("text"), "a b\nc a\n")),
                ConnectSettings.defaults());
        connectors.sink("out", List.of("lines"), FileSink.into(temp.resolve("out")), ConnectSettings.defaults());
    }

    @AfterAll
    void theyDisappearWhenTheyAreClosed() throws Exception {
        try (splashdam) {
            for (AutoCloseable each : running) {
                each.close();
            }
            cluster.close();
            await().atMost(SOON)
                    .until(() -> site.instanceReports().isEmpty()
                            && site.connectorReports().isEmpty());
        }
    }

    @Test
    void theBrokerHasTheirReports() throws Exception {
        await().atMost(SOON).untilAsserted(this::expectApache);
        await().atMost(SOON).untilAsserted(this::expectOwn);
        await().atMost(SOON).untilAsserted(this::expectConnectors);
        expectDescription();
        assertThat(reportsOf("silent")).isEmpty();
    }

    @Test
    void aBrowserShowsTheirTopologies() {
        await().atMost(SOON).untilAsserted(this::expectApache);
        await().atMost(SOON).untilAsserted(this::expectOwn);
        URI console =
                URI.create("http://127.0.0.1:" + Broker.of(splashdam).console().port() + "/");
        try (Browser browser = Browser.open(console, "streams/apache")) {
            browser.see("lines", ".map")
                    .see("split", ".map")
                    .see("repartition", ".map")
                    .see("tally", ".map")
                    .checkAccessibility();
            browser.go("streams/own?step=node:split").see("flatMapValues at OwnWordCount.java:");
            browser.go("streams/own/totals").see("2 added");
            browser.go("streams/own/records?step=node:split").see("in the console of its own process");
            browser.go("streams/apache/records?step=node:split").see("cannot show the records");
            browser.go("connectors").see("file text");
        }
    }

    private void expectApache() {
        assertThat(reportsOf("apache"))
                .satisfiesExactlyInAnyOrder(
                        process -> {
                            assertThat(process.state()).isEqualTo("RUNNING");
                            assertThat(process.tasks()).hasSize(2);
                            assertThat(process.topology())
                                    .flatMap(Node::topics)
                                    .containsOnly("lines", "apache-words-repartition");
                        },
                        thread -> {
                            assertThat(thread.countsOneThread()).isTrue();
                            assertThat(thread.operators())
                                    .containsOnlyKeys("read", "words-repartition-sink", "words-repartition-source");
                            assertThat(thread.operators()
                                            .get("words-repartition-source")
                                            .records())
                                    .isEqualTo(4);
                        });
    }

    private void expectOwn() {
        assertThat(reportsOf("own")).singleElement().satisfies(report -> {
            assertThat(report.topology()).allMatch(node -> node.line().startsWith("OwnWordCount.java:"));
            assertThat(report.operators().get("tally").records()).isEqualTo(4);
            // Both topics end with a transaction marker.
            assertThat(report.inputs())
                    .containsExactly(new Input("lines", 0, 0, 0), new Input("own-words-repartition", 0, 0, 0));
        });
    }

    private void expectConnectors() {
        assertThat(site.connectorReports())
                .satisfiesExactlyInAnyOrder(
                        source -> assertThat(source.system() + ", " + source.position())
                                .isEqualTo("file text, line 3, byte 8"),
                        sink -> assertThat(sink.inputs()).containsExactly(new Input("lines", 0, 0, 0)))
                .allMatch(report -> report.records() == 2);
    }

    private void expectDescription() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            var options = new DescribeStreamsGroupsOptions().includeTopologyDescription(true);
            var group = admin.describeStreamsGroups(List.of("apache"), options)
                    .all()
                    .get()
                    .get("apache");
            assertThat(group.topologyDescription().orElseThrow().subtopologies())
                    .flatMap(part -> part.nodes())
                    .map(node -> node.name())
                    .contains("read", "split", "tally");
        }
    }

    private List<InstanceReport> reportsOf(String application) {
        return site.instanceReports().stream()
                .filter(report -> report.application().equals(application))
                .toList();
    }
}
