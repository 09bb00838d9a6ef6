package io.splashdam.tests.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.run.Tutorial;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.broker.process.ReadOnlyMounts;
import io.splashdam.connect.jdbc.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Follows docs/operating/deploying.md#kubernetes. Each {@link Pod} is a plain process, and a hosts file replaces DNS. */
@Tag("soak")
class ManifestsIT {
    private static final Path CLUSTER = Path.of("../../app/distribution/src/container/cluster");
    private static final Path PAGE = Path.of("../../docs/operating/deploying.md");
    private static final String HOSTS = """
            127.0.0.1 localhost
            127.31.0.1 splashdam-1.splashdam-nodes.default.svc splashdam
            127.31.0.2 splashdam-2.splashdam-nodes.default.svc
            127.31.0.3 splashdam-3.splashdam-nodes.default.svc
            127.31.0.9 quakes
            """;

    private final List<Pod> pods = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** The working directory of the operator's shell. */
    private Path home;

    private Path emptyImage;

    @BeforeEach
    void createNetwork() throws Exception {
        ReadOnlyMounts.assumeAvailable(directory);
        Files.writeString(directory.resolve("hosts"), HOSTS);
        home = directory.resolve("home");
        Pod.writeLauncher(home);
        emptyImage = Files.createDirectory(directory.resolve("image"));
    }

    @AfterEach
    void killPods() {
        pods.forEach(Pod::close);
    }

    @Test
    void securedClusterServesSchemasIsBackedUpAndKeepsAChangedPassword() throws Exception {
        prepare("cluster");
        List<Pod> nodes = List.of(startNode(1, "node-1"), startNode(2, "node-2"), startNode(3, "node-3"));
        nodes.forEach(Pod::awaitProbes);
        shell("""
                export SPLASHDAM_COMMAND_CONFIG=cluster/security/client.properties
                echo hello | splashdam produce --topic orders
                echo second | splashdam users --set-password admin --password-stdin --save second.properties
                """);
        String curl = "curl -sS --cacert cluster/security/ca.pem --resolve splashdam:8081:127.31.0.1 ";
        assertThat(shell(curl + "-w '%{http_code}' https://splashdam:8081/subjects"))
                .endsWith("401");
        assertThat(shell(curl + "-u admin:second -H 'Content-Type: application/json' -d '{\"schema\":\"\\\"int\\\"\"}'"
                        + " https://splashdam:8081/subjects/orders-value/versions"))
                .contains("\"id\":1");

        assertThat(backUp())
                .hasSize(7)
                .last()
                .satisfies(newest -> assertThat(newest.resolve("logs/orders-0")).isNotEmptyDirectory());

        nodes.get(2).stop();
        startNode(3, "node-3-with-a-new-volume").awaitProbes();
        assertThat(shell("splashdam consume --topic orders --from-beginning --max-messages 1"
                        + " --command-config second.properties"))
                .contains("hello");
    }

    @Test
    void starterPipelineWritesExactRowsAcrossARestart() throws Exception {
        prepare("quakes");
        Path project = directory.resolve("project");
        var tutorial = new Tutorial(project);
        tutorial.writeReportsUpTo(Tutorial.LINES);
        var pod = new Pod(project.resolve("kubernetes.yaml"), directory.resolve("quakes-0"), 0, "127.31.0.9");
        pods.add(pod);
        pod.mount(secrets());
        String containerFile =
                Files.readString(project.resolve("Containerfile")).replace("\\\n", "");
        for (MatchResult copy : find("(?m)^COPY (\\S+) (\\S+)", containerFile)) {
            Path target = pod.path(copy.group(2));
            Files.createDirectories(target.getParent());
            shell("cp -r " + project.resolve(copy.group(1)) + " " + target);
        }
        Path workingDirectory =
                pod.path(find("(?m)^WORKDIR (.*)", containerFile).get(0).group(1));
        List<String> entrypoint = List.of(new ObjectMapper()
                .readValue(find("(?m)^ENTRYPOINT (.*)", containerFile).get(0).group(1), String[].class));
        Files.delete(project.resolve("quakes.db"));
        Files.createSymbolicLink(project.resolve("quakes.db"), pod.path("/var/lib/splashdam/quakes.db"));

        pod.start(entrypoint, workingDirectory);
        pod.awaitProbes();
        pod.stop();
        pod.start(entrypoint, workingDirectory);
        pod.awaitProbes();

        Eventually.holds("the tables are exact", () -> {
            try {
                tutorial.expectSums(Duration.ofHours(24));
            } catch (SQLException tableIsMissing) {
                throw new AssertionError(tableIsMissing);
            }
        });
        assertThat(shell("splashdam topics --list --command-config quakes/security/client.properties"))
                .contains("reports");
    }

    @Test
    void replicasOnApacheKafkaTakeAnEditWithAndWithoutARecalculation() throws Exception {
        var tutorial = new Tutorial(directory.resolve("project"));
        Path kafkaDirectory = Files.createDirectory(directory.resolve("kafka"));
        try (Postgres postgres = Postgres.start();
                var kafka = KafkaProcess.start(
                        kafkaDirectory, "log.retention.check.interval.ms=500", "log.initial.task.delay.ms=0")) {
            Files.writeString(home.resolve("client.properties"), "bootstrap.servers=" + kafka.bootstrap());
            List<Pod> replicas = createReplicas(3, postgres);
            tutorial.writeReportsUpTo(500);
            startAll(replicas, buildImage("1"));
            long first = earthquakes();
            awaitQuakes(postgres, first);

            tutorial.editSums("quakes + 1", "quakes + 2");
            Path second = buildImage("2");
            roll(replicas, second);
            tutorial.writeReportsUpTo(900);
            awaitQuakes(postgres, 2 * earthquakes() - first);

            tutorial.editSums("ofHours(24)", "ofHours(12)");
            Path third = buildImage("3");
            replicas.get(2).stop();
            replicas.get(2).start(List.of(), third);
            replicas.get(2).awaitExit(5);
            tutorial.writeReportsUpTo(1_300);
            awaitQuakes(postgres, 2 * earthquakes() - first);

            replicas.get(0).stop();
            replicas.get(1).stop();
            replicas.forEach(pod -> pod.setVariable("RECALCULATE", "true"));
            startAll(replicas, third);
            awaitQuakes(postgres, 2 * earthquakes());

            replicas.forEach(pod -> pod.setVariable("RECALCULATE", "false"));
            roll(replicas, third);
            tutorial.writeReportsUpTo(Tutorial.LINES);
            awaitQuakes(postgres, 2 * earthquakes());
        }
    }

    @Test
    void aReplicaRecalculatesOnASecuredClusterWithTheAclsOfThePage() throws Exception {
        prepare("cluster");
        List.of(startNode(1, "node-1"), startNode(2, "node-2"), startNode(3, "node-3"))
                .forEach(Pod::awaitProbes);
        String asAdmin = "export SPLASHDAM_COMMAND_CONFIG=cluster/security/client.properties\n";
        shell(asAdmin + "splashdam users --add quakes --save client.properties");
        for (MatchResult command : find("(?m)^    (splashdam acls .*)", Files.readString(PAGE))) {
            shell(asAdmin + command.group(1));
        }
        var tutorial = new Tutorial(directory.resolve("project"));
        tutorial.writeReportsUpTo(Tutorial.LINES);

        try (Postgres postgres = Postgres.start()) {
            List<Pod> replicas = createReplicas(1, postgres);
            startAll(replicas, buildImage("1"));
            awaitQuakes(postgres, earthquakes());

            tutorial.editSums("quakes + 1", "quakes + 2");
            replicas.get(0).setVariable("RECALCULATE", "true");
            roll(replicas, buildImage("2"));
            awaitQuakes(postgres, 2 * earthquakes());
        }
    }

    private List<Pod> createReplicas(int count, Postgres postgres) throws IOException {
        Files.writeString(
                home.resolve("database.properties"), "url=" + postgres.url() + "\nuser=splashdam\npassword=unused\n");
        Path manifest = directory.resolve("project/kubernetes-replicas.yaml");
        List<Pod> replicas = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            var pod = new Pod(manifest, directory.resolve("quakes-" + index), index, "127.31.0.2" + index);
            pods.add(pod);
            pod.mount(secrets());
            replicas.add(pod);
        }
        return replicas;
    }

    /** Returns the working directory of an image with the present classes. All images share the input, which grows. */
    private Path buildImage(String tag) throws Exception {
        Path image = Files.createDirectory(directory.resolve("image-" + tag));
        shell("cd ../project; cp -r target quakes.properties " + image);
        Files.createSymbolicLink(image.resolve("input"), directory.resolve("project/input"));
        return image;
    }

    private static void startAll(List<Pod> replicas, Path image) throws IOException {
        for (Pod pod : replicas) {
            pod.start(List.of(), image);
        }
        replicas.forEach(Pod::awaitProbes);
    }

    private static void roll(List<Pod> replicas, Path image) throws Exception {
        for (Pod pod : replicas) {
            pod.stop();
            startAll(List.of(pod), image);
        }
    }

    /** Returns the number of earthquakes in the input so far. */
    private long earthquakes() throws IOException {
        return Files.readAllLines(directory.resolve("project/input/reports.csv")).stream()
                .filter(line -> line.split(",", -1)[4].equals("earthquake"))
                .count();
    }

    /** Waits for a sum of all periods. The totals have no formula, so they count each earthquake once. */
    private void awaitQuakes(Postgres postgres, long inPeriods) throws IOException {
        String expected = inPeriods + " " + earthquakes();
        String query = "SELECT (SELECT sum(quakes) FROM periods) || ' ' || (SELECT sum(quakes) FROM totals)";
        Eventually.holds("the sums are " + expected, () -> {
            try (var connection = postgres.connect();
                    var sums = connection.createStatement().executeQuery(query)) {
                assertThat(sums.next() ? sums.getString(1) : null).isEqualTo(expected);
            } catch (SQLException tableIsMissing) {
                throw new AssertionError(tableIsMissing);
            }
        });
    }

    /** Runs the page's commands that create the files of a directory. */
    private void prepare(String name) throws Exception {
        for (MatchResult command : find("(?m)^    (splashdam .*--data " + name + "\\b.*)", Files.readString(PAGE))) {
            shell(command.group(1));
        }
    }

    /** Returns the files of each Secret that the page creates. */
    private Map<String, List<Path>> secrets() throws IOException {
        Map<String, List<Path>> secrets = new TreeMap<>();
        String page = Files.readString(PAGE).replace("\\\n", "");
        for (MatchResult secret : find("kubectl create secret generic (\\S+) (.*)", page)) {
            List<Path> files = find("--from-file=(\\S+)", secret.group(2)).stream()
                    .map(file -> home.resolve(file.group(1)))
                    .toList();
            secrets.put(secret.group(1), files);
        }
        return secrets;
    }

    private Pod startNode(int id, String name) throws IOException {
        var pod = new Pod(CLUSTER.resolve("statefulset.yaml"), directory.resolve(name), id, "127.31.0." + id);
        pods.add(pod);
        pod.mount(secrets());
        pod.start(List.of("splashdam"), emptyImage);
        return pod;
    }

    /** Runs the job beside seven older folders and an interrupted one, and returns the folders that remain. */
    private List<Path> backUp() throws Exception {
        var job = new Pod(CLUSTER.resolve("backup.yaml"), directory.resolve("backup"), 0, "127.31.0.8");
        pods.add(job);
        job.mount(secrets());
        Path nightly = job.path("/backups/nightly");
        for (int day = 1; day <= 7; day++) {
            Files.createDirectories(nightly.resolve("2020-01-0" + day + "T02-17-00"));
        }
        Files.createDirectories(nightly.resolve("2020-01-08T02-17-00.incomplete"));
        job.start(List.of("splashdam"), emptyImage);
        job.awaitSuccess();
        try (var folders = Files.list(nightly)) {
            return folders.sorted().toList();
        }
    }

    private String shell(String script) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script);
        builder.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().put("no_proxy", "*");
        Process process =
                builder.directory(home.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", script, output).isZero();
        return output;
    }

    private static List<MatchResult> find(String regex, String text) {
        List<MatchResult> found = Pattern.compile(regex).matcher(text).results().toList();
        assertThat(found).as(regex).isNotEmpty();
        return found;
    }
}
