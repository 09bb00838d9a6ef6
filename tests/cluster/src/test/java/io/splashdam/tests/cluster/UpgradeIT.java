package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Upgrades three nodes one at a time under load, and two instances of an application. The nodes go back. The steps are those of
 * docs/operating/install.md#upgrade. Clients have default settings, except for the worker of the share group.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "The test uses several loopback addresses.")
class UpgradeIT extends ClusterFixture {
    /** Matches a line of {@code -Xlog:class+load} about a class of Splashdam that is not one of the tests. */
    private static final Pattern LOADED = Pattern.compile(" io\\.splashdam\\.(?!tests\\.)\\S+ source: file:(\\S+)");

    private static final int JOBS_PER_STEP = 5_000;

    /** Only starts and stops the processes of the instances. */
    private ProcessCluster instances;

    private CheckedSums sums;
    private ShareJobs jobs;

    /** A version of Splashdam, and the class path of its processes. */
    private record Build(String name, List<Path> classPath) {}

    /** Is compiled with the current build and also runs with the earlier one, so it uses only the API of Kafka Streams. */
    public static final class Sums {
        public static Topology topology() {
            StreamsBuilder builder = new StreamsBuilder();
            SumPrograms.addUp(
                    builder.stream(SumPrograms.INPUT, Consumed.with(Serdes.String(), Serdes.String())),
                    SumPrograms.PROTOCOL);
            return builder.build();
        }
    }

    @AfterEach
    void closeApplication() throws InterruptedException {
        if (instances != null) {
            instances.close();
        }
        if (sums != null) {
            sums.close();
        }
        if (jobs != null) {
            jobs.close();
        }
    }

    @Test
    void nodesAndInstancesAreUpgradedAndTheNodesGoBack() throws Exception {
        var earlier = new Build("earlier", EarlierRelease.install(directory.resolve("installation")));
        var current = currentBuild();
        startNodes(earlier);
        startInstances(earlier);
        var features = features();
        List<String> firstCopies = NodeState.rebuilds(instances.brokers());

        replaceNodes(current);
        replaceInstances(current);
        assertThat(features())
                .as("the features, whose levels decide whether there is a way back")
                .isEqualTo(features);
        replaceNodes(earlier);

        jobs.verify();
        sums.stopAndVerify();
        assertThat(NodeState.rebuilds(instances.brokers()))
                .as("stores that were rebuilt")
                .isEqualTo(firstCopies);
        for (NodeProcess instance : instances.brokers()) {
            instance.stop();
        }
        load.stopAndVerify();
        for (NodeProcess node : cluster.brokers()) {
            assertThat(node.log()).doesNotContain("damaged", "repaired", "set.aside");
        }
    }

    private static Build currentBuild() {
        return new Build(
                "current",
                Stream.of(JavaCommand.CLASS_PATH.split(File.pathSeparator))
                        .map(Path::of)
                        .toList());
    }

    private void startNodes(Build build) throws Exception {
        cluster.add(3, Product.SPLASHDAM, NodeProcess.Roles.BOTH, ShareJobs.BROKER_SETTINGS);
        cluster.brokers().forEach(node -> installNode(node, build));
        cluster.useDefaultClients(cluster.bootstrap());
        cluster.start();
        for (NodeProcess node : cluster.brokers()) {
            awaitReady(node, build);
        }
        startLoad();
        cluster.create(new NewTopic(ShareJobs.TOPIC, 3, (short) 3));
        jobs = new ShareJobs(cluster);
        jobs.startWorker();
    }

    private void startInstances(Build build) throws Exception {
        cluster.create(new NewTopic(SumPrograms.INPUT, 3, (short) 3));
        cluster.create(new NewTopic(SumPrograms.PROTOCOL, 3, (short) 3));
        instances = new ProcessCluster(Files.createDirectory(directory.resolve("instances")));
        for (NodeProcess instance :
                instances.add(2, Product.SPLASHDAM, NodeProcess.Roles.BROKER).brokers()) {
            startInstance(instance, build);
        }
        sums = new CheckedSums(cluster, Files.createFile(directory.resolve("input")), SEED, SumPrograms.PROTOCOL);
        sums.start();
        awaitProgress("the start");
        instances
                .brokers()
                .forEach(instance -> NodeState.awaitStored(instance.data().resolve("sums")));
    }

    private void replaceNodes(Build build) throws Exception {
        // The groups have rebalanced while their members joined.
        load.takeFailures();
        for (NodeProcess node : cluster.brokers()) {
            node.stop();
            awaitProgress(node + " is down");
            installNode(node, build);
            node.launch();
            awaitReady(node, build);
            Eventually.holds(
                    "the cluster is healthy",
                    () -> assertThat(run("cluster").out()).contains(", healthy"));
            awaitProgress(node + " runs the " + build.name() + " build");
        }
        assertThat(load.takeFailures()).isEmpty();
    }

    /** Stops all instances first, because two versions of an application need not be able to run together. */
    private void replaceInstances(Build build) throws Exception {
        for (NodeProcess instance : instances.brokers()) {
            instance.stop();
        }
        for (NodeProcess instance : instances.brokers()) {
            startInstance(instance, build);
            awaitProgress("instance " + instance.id() + " runs the " + build.name() + " build");
        }
    }

    private void installNode(NodeProcess node, Build build) {
        install(
                node,
                build,
                "127.29.3." + node.id(),
                command -> command.subList(command.indexOf("broker"), command.size()));
    }

    private void startInstance(NodeProcess instance, Build build) throws Exception {
        Path application = Path.of(
                Sums.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<String> arguments = List.of(
                "serve",
                "--app=" + Sums.class.getName(),
                "--classpath=" + application,
                "--bootstrap=" + cluster.bootstrap(),
                "--set=application.id=sums",
                "--set=state.dir=" + instance.data(),
                "--set=num.standby.replicas=1",
                "--set=state.flush.interval.ms=2000");
        install(instance, build, "127.29.4." + instance.id(), command -> arguments);
        instance.launch();
        awaitReady(instance, build);
    }

    /** Lets the next process run a command of a build, and list its classes. */
    private static void install(NodeProcess process, Build build, String ip, UnaryOperator<List<String>> arguments) {
        process.runAt(ip, usual -> {
            List<String> command = JavaCommand.withClassPath(
                    EarlierRelease.classPath(build.classPath()),
                    "-Xlog:class+load:file=" + classList(process) + "::filecount=0",
                    "-Dlogback.configurationFile=logback-application.xml",
                    Main.class);
            command.addAll(arguments.apply(usual));
            command.add("--console=" + ip + ":" + RollingRestart.CONSOLE_PORT);
            return command;
        });
    }

    /** Waits for {@code /ready}, and checks that the process has loaded all classes of Splashdam from the build. */
    private static void awaitReady(NodeProcess process, Build build) throws IOException {
        RollingRestart.awaitReady(process, process.address().replaceFirst(":.*", ""));
        var sources = LOADED.matcher(Files.readString(classList(process))).results();
        assertThat(sources.map(source -> Path.of(source.group(1))).distinct())
                .hasSizeGreaterThan(2)
                .isSubsetOf(build.classPath());
    }

    private static Path classList(NodeProcess process) {
        return process.data().resolveSibling(process.id() + ".classes");
    }

    private void awaitProgress(String step) {
        load.awaitProgress();
        jobs.addAndAwaitWork(JOBS_PER_STEP);
        var waitedMs = sums.awaitProgress(() -> Stream.concat(cluster.brokers().stream(), instances.brokers().stream())
                .filter(NodeProcess::isUp)
                .forEach(NodeProcess::requireAlive));
        System.out.printf(
                "%tT %s; ms until all sums have risen: %s%n", System.currentTimeMillis(), step, waitedMs.values());
    }

    private Object features() throws Exception {
        return cluster.admin().describeFeatures().featureMetadata().get().finalizedFeatures();
    }
}
