package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.run.Tutorial;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Lets Prometheus evaluate the dashboard and the alert rules of the distribution. */
class PrometheusIT extends ClusterFixture {
    private static final Path RULE_TESTS = Path.of("src/test/resources/alerts-test.yaml");
    private static final Pattern METRIC = Pattern.compile("\\b(splashdam|kafka|process)_\\w+");

    /** This cluster has no TLS, so it lacks the metric. */
    private static final Set<String> METRICS_OF_TLS = Set.of("splashdam_certificate_days_left");

    private final List<Process> processes = new ArrayList<>();
    private Prometheus prometheus;

    @AfterEach
    void killProcesses() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        if (prometheus != null) {
            prometheus.close();
        }
    }

    @Test
    void eachAlertFiresOnItsFaultAndNotBefore() throws Exception {
        assertThat(Files.readString(RULE_TESTS)).contains(rules().findValuesAsString("alert"));

        Process promtool = Prometheus.start(directory, "promtool", "test", "rules", RULE_TESTS.toString());

        assertThat(promtool.waitFor())
                .as(Files.readString(directory.resolve("promtool.log")))
                .isZero();
    }

    @Test
    void queriesFindTheirSeriesAndAlertsFireOnRealFaults() throws Exception {
        List<String> consoles = List.of(FreePorts.nextAddress(), FreePorts.nextAddress(), FreePorts.nextAddress());
        String pipelineConsole = FreePorts.nextAddress();
        // The rule tests cover the delays of the rules.
        prometheus = new Prometheus(
                directory, Map.of("splashdam", consoles, "splashdam-quakes", List.of(pipelineConsole)), false);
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
                tutorial.startAny("serve quakes.properties --set state.dir=state --bootstrap " + cluster.bootstrap()));

        awaitSeriesOfTheDashboard();
        awaitSeriesOfTheRules();
        prometheus.awaitResult("sum(kafka_cluster_partition_atminisr{topic=\"pair\"}) == 1");
        prometheus.awaitResult("absent(ALERTS)");

        cluster.node(3).kill().join();
        prometheus.awaitAlerts("SplashdamDown", "SplashdamUnderReplicated", "SplashdamUnderMinIsr");
        prometheus.awaitResult("sum(kafka_cluster_partition_underminisr{topic=\"pair\"}) == 1");
        prometheus.awaitResult("sum(kafka_server_replicamanager_isrshrinks_total) > 0");

        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + project.resolve("quakes.db"));
                Statement lock = database.createStatement()) {
            lock.execute("BEGIN EXCLUSIVE");
            tutorial.writeReportsUpTo(Tutorial.LINES);
            prometheus.awaitAlerts("SplashdamConnectorFailing");
        }
    }

    private void awaitSeriesOfTheDashboard() throws IOException {
        List<String> queries = new ObjectMapper()
                .readTree(Prometheus.MONITORING.resolve("dashboard.json").toFile())
                .findValuesAsString("expr");
        assertThat(queries).hasSizeGreaterThan(30);
        queries.forEach(query ->
                prometheus.awaitResult(query.replace("$job", "splashdam.*").replace("$__rate_interval", "1m")));
    }

    /** A rule with a misspelled metric would never fire. */
    private void awaitSeriesOfTheRules() throws IOException {
        METRIC.matcher(String.join(" ", rules().findValuesAsString("expr")))
                .results()
                .filter(metric -> !METRICS_OF_TLS.contains(metric.group()))
                .forEach(metric -> prometheus.awaitResult(metric.group()));
    }

    private static JsonNode rules() throws IOException {
        return new YAMLMapper()
                .readTree(Prometheus.MONITORING.resolve("alerts.yaml").toFile());
    }
}
