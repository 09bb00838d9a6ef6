package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.splashdam.app.run.Tutorial;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Programs;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lets Prometheus evaluate the dashboard and the alert rules of the distribution. */
class PrometheusIT extends ClusterFixture {
    private static final Path MONITORING = Path.of("../../app/distribution/src/monitoring");
    private static final Path RULE_TESTS = Path.of("src/test/resources/alerts-test.yaml");
    private static final Pattern METRIC = Pattern.compile("\\b(splashdam|kafka|process)_\\w+");

    /** This cluster has no TLS, so it lacks the metric. */
    private static final Set<String> METRICS_OF_TLS = Set.of("splashdam_certificate_days_left");

    private final List<Process> processes = new ArrayList<>();
    private final String prometheus = FreePorts.nextAddress();

    @AfterEach
    void killProcesses() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void eachAlertFiresOnItsFaultAndNotBefore() throws Exception {
        assertThat(Files.readString(RULE_TESTS)).contains(rules().findValuesAsText("alert"));

        Process promtool = start("promtool", "test", "rules", RULE_TESTS.toString());

        assertThat(promtool.waitFor())
                .as(Files.readString(directory.resolve("promtool.log")))
                .isZero();
    }

    @Test
    void queriesFindTheirSeriesAndAlertsFireOnRealFaults() throws Exception {
        List<String> consoles = List.of(FreePorts.nextAddress(), FreePorts.nextAddress(), FreePorts.nextAddress());
        String pipelineConsole = FreePorts.nextAddress();
        startPrometheus(consoles, pipelineConsole);
        cluster.add(
                3,
                Product.SPLASHDAM,
                Roles.BOTH,
                "offsets.topic.num.partitions=4",
                "transaction.state.log.num.partitions=4");
        cluster.brokers().forEach(node -> node.addSettings(List.of("console.listener=" + consoles.get(node.id() - 1))));
        cluster.start();
        cluster.create(new NewTopic("pair", Map.of(0, List.of(1, 3))).configs(Map.of("min.insync.replicas", "2")));
        Path project = directory.resolve("quakes");
        var tutorial = new Tutorial(project);
        tutorial.writeReportsUpTo(700);
        Files.writeString(
                project.resolve("quakes.properties"), "console=" + pipelineConsole, StandardOpenOption.APPEND);
        processes.add(
                tutorial.startAny("run quakes.properties --set state.dir=state --bootstrap " + cluster.bootstrap()));

        awaitSeriesOfTheDashboard();
        awaitSeriesOfTheRules();
        awaitResult("sum(kafka_cluster_partition_atminisr{topic=\"pair\"}) == 1");
        awaitResult("absent(ALERTS)");

        cluster.node(3).kill().join();
        awaitAlerts("SplashdamDown", "SplashdamUnderReplicated", "SplashdamUnderMinIsr");
        awaitResult("sum(kafka_cluster_partition_underminisr{topic=\"pair\"}) == 1");
        awaitResult("sum(kafka_server_replicamanager_isrshrinks_total) > 0");

        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + project.resolve("quakes.db"));
                Statement lock = database.createStatement()) {
            lock.execute("BEGIN EXCLUSIVE");
            tutorial.writeReportsUpTo(Tutorial.LINES);
            awaitAlerts("SplashdamConnectorFailing");
        }
    }

    private void awaitSeriesOfTheDashboard() throws IOException {
        List<String> queries = new ObjectMapper()
                .readTree(MONITORING.resolve("dashboard.json").toFile())
                .findValuesAsText("expr");
        assertThat(queries).hasSizeGreaterThan(30);
        queries.forEach(
                query -> awaitResult(query.replace("$job", "splashdam.*").replace("$__rate_interval", "1m")));
    }

    /** A rule with a misspelled metric would never fire. */
    private void awaitSeriesOfTheRules() throws IOException {
        METRIC.matcher(String.join(" ", rules().findValuesAsText("expr")))
                .results()
                .filter(metric -> !METRICS_OF_TLS.contains(metric.group()))
                .forEach(metric -> awaitResult(metric.group()));
    }

    private static JsonNode rules() throws IOException {
        return new YAMLMapper().readTree(MONITORING.resolve("alerts.yaml").toFile());
    }

    /** The rules fire at once here. The rule tests cover their delays. */
    private void startPrometheus(List<String> brokers, String pipeline) throws IOException {
        Files.writeString(
                directory.resolve("alerts.yaml"),
                Files.readString(MONITORING.resolve("alerts.yaml")).replaceAll("(?m)^ +for: .*\n", ""));
        Path settings = Files.writeString(
                directory.resolve("prometheus.yaml"), """
                global: {scrape_interval: 2s, evaluation_interval: 2s}
                rule_files: [alerts.yaml]
                scrape_configs:
                  - {job_name: splashdam, static_configs: [{targets: ["%s"]}]}
                  - {job_name: splashdam-quakes, static_configs: [{targets: ["%s"]}]}
                """.formatted(String.join("\", \"", brokers), pipeline));
        start(
                "prometheus",
                "--config.file=" + settings,
                "--storage.tsdb.path=" + directory.resolve("series"),
                "--web.listen-address=" + prometheus);
    }

    private Process start(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(command[0] + ".log").toFile())
                    .start();
            processes.add(process);
            return process;
        } catch (IOException e) {
            return Programs.missing(command[0]);
        }
    }

    private void awaitAlerts(String... names) {
        for (String name : names) {
            awaitResult("ALERTS{alertstate=\"firing\",alertname=\"" + name + "\"}");
        }
    }

    private void awaitResult(String query) {
        URI uri = URI.create("http://" + prometheus + "/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
        Eventually.holds(query + " has a result", () -> {
            try (var answer = uri.toURL().openStream()) {
                assertThat(new ObjectMapper().readTree(answer).at("/data/result"))
                        .isNotEmpty();
            }
        });
    }
}
