package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests command lines without a broker. */
class CommandLineTest {
    private static final String NOBODY = "localhost:1";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics",
                "produce",
                "consume",
                "groups",
                "offsets",
                "configs",
                "delete-records",
                "log-dirs",
                "cluster",
                "reassign",
                "elect-leaders",
                "verify-replicas",
                "state-changes",
                "repair",
                "doctor",
                "apply",
                "backup",
                "restore",
                "restore-log",
                "rebuild-quorum",
                "run",
                "serve",
                "plan",
                "preview",
                "print",
                "recalculate",
                "accept",
                "reset",
                "savepoint",
                "rollback",
                "rescale",
                "move",
                "dead-letters",
                "schemas",
                "connect",
                "connectors",
                "dump-log"
            })
    void helpOfEachCommandHasExamples(String command) {
        var run = CommandRun.of(command, "--help");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).contains("Usage: splashdam " + command, "Examples:", "splashdam " + command + " -");
        assertThat(run.err()).isEmpty();
    }

    @Test
    void helpAndVersionArePrintedOnce() {
        assertThat(CommandRun.of("--version").out().lines()).hasSize(1);
        assertThat(CommandRun.of("topics", "--version").out().lines()).hasSize(1);
        assertThat(CommandRun.of("--help").out()).containsOnlyOnce("Usage:").contains("Exit codes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonsense",
                "connectors",
                "connectors --list --restart a",
                "connectors --install debezium",
                "connectors --install a:../b:1",
                "connectors --list --with a:b:1",
                "connectors --list --connect a@b",
                "connect --connect 8083",
                "schemas",
                "schemas --register a",
                "schemas --register a a.txt",
                "schemas --list --schema-version 1",
                "schemas --list --schemas ftp://a",
                "schemas --compatibility orders-value",
                "produce --topic a --subject s --value-format long",
                "produce --topic a --message M",
                "dead-letters --execute",
                "dead-letters --list --console a@b",
                "broker --plugins plugins",
                "topics",
                "topics --list --create --topic a",
                "topics --create",
                "topics --list --no-such-flag",
                "topics --create --topic a --partitions many",
                "topics --create --topic a --partitions 0",
                "topics --alter --topic a",
                "topics --describe --topic [",
                "topics --list --bootstrap-server nowhere",
                "topics --list -o yaml",
                "produce",
                "produce --topic a -K",
                "produce --topic a -H novalue",
                "consume",
                "consume --topic a --include b",
                "consume --include b",
                "consume --topic a --offset 5",
                "consume --topic a --offset soon",
                "consume --topic a --max-messages 0",
                "consume --topic a -f %q",
                "consume --topic a --offset 1x",
                "consume --topic a --since soon",
                "consume --topic a --from-beginning --since PT1H",
                "consume --topic a --group g --offset earliest",
                "consume --topic a --value-format xml",
                "consume --topic a --key-window hourly",
                "stores",
                "stores --application-id a --history",
                "stores --application-id a --embedded d -b b:1",
                "produce --topic a --lines",
                "produce --topic a -k key -K :",
                "produce --topic a -k xyz --key-format hex",
                "offsets --time soon",
                "offsets --topic a --partitions x",
                "offsets --topic a --topic-partitions a:0",
                "delete-records --topic a",
                "delete-records --before-offset 1",
                "delete-records --topic a --before-offset 1 --before-time PT1H",
                "delete-records --topic a --before-offset soon",
                "configs --describe",
                "configs --describe --alter --topic a",
                "configs --alter --topic a",
                "configs --alter --entity-type topics --add-config a=b",
                "configs --alter --topic a --add-config a",
                "configs --alter --topic a --add-config a=1 --delete-config a",
                "configs --describe --topic a --broker 1",
                "configs --describe --entity-type users",
                "configs --describe --entity-type topics --entity-default",
                "log-dirs --brokers one",
                "repair --topic orders",
                "repair --broker 1",
                "cluster --timeout-ms 0",
                "reassign",
                "reassign --execute",
                "reassign --plan p",
                "reassign --balance --cancel",
                "reassign --list --verify",
                "reassign --execute --plan p --topic a",
                "reassign --replication-factor 0",
                "reassign --away-from 1 --to 1,2",
                "reassign --throttle fast",
                "reassign --throttle 0",
                "elect-leaders --election-type unclean",
                "elect-leaders --partition 0",
                "rebuild-quorum --execute",
                "restore-log t-0",
                "verify-replicas --since soon",
                "state-changes --offline",
                "state-changes --topic [",
                "state-changes --since PT1H --until PT2H",
                "topics --alter --topic t --partitions 2 --replication-factor 3",
                "completion",
                "completion fish",
                "dump-log",
                "dump-log --offsets-decoder --transaction-log-decoder /",
                "backup",
                "restore",
                "backup --data d --bootstrap localhost:1 b",
                "backup --verify --bootstrap localhost:1 b",
                "restore --bootstrap localhost:1 b",
                "restore --topic __consumer_offsets b",
                "apply",
                "apply -f topics.yaml --dry-run --yes",
                "apply -f -",
                "doctor nowhere",
                "doctor localhost:70000",
                "doctor localhost:9092 --no-probe --probe-topic a",
                "topics --list --timeout-ms 0",
                "groups --describe",
                "groups --delete",
                "run",
                "run p.properties --exit-at-end",
                "serve p.properties --all",
                "serve p.properties --close-windows",
                "print p.properties png",
                "savepoint p.properties saved --application-id a --embedded data",
                "reset --embedded data",
                "savepoint saved --embedded data",
                "rollback saved --embedded data",
                "reset p.properties --application-id a --embedded data",
                "rescale --tasks 4 --application-id a --embedded data",
                "reset --application-id a",
                "reset --application-id a --embedded data --to-earliest --to-latest",
                "reset --application-id a --embedded data --to-datetime yesterday",
                "reset --application-id a --embedded data --set num.stream.threads=2",
                "groups --reset-offsets --group g --to-earliest",
                "groups --reset-offsets --group g --all-topics --to-earliest --to-latest",
                "groups --reset-offsets --group g --all-topics --to-earliest --dry-run --execute",
            })
    void usageErrorsPrintOneLineAndReturnTwo(String commandLine) {
        var run = CommandRun.of(commandLine.isEmpty() ? new String[0] : commandLine.split(" "));

        assertThat(run.exitCode()).as(run.err()).isEqualTo(2);
        assertThat(run.err().lines()).hasSize(1);
        assertThat(run.err()).startsWith("splashdam");
        assertThat(run.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics --list",
                "topics --create --topic a",
                "produce --topic a",
                "consume --topic a",
                "groups --list",
                "schemas --list",
                "groups --describe --group g",
                "offsets --topic a",
                "configs --describe --topic a",
                "delete-records --topic a --before-offset 1",
                "log-dirs --describe",
                "reassign --list",
                "elect-leaders",
                "verify-replicas",
                "state-changes",
                "cluster",
            })
    void unreachableBrokerReturnsFourImmediately(String commandLine) {
        var run = CommandRun.of((commandLine + " --bootstrap-server " + NOBODY).split(" "));

        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.err().lines()).hasSize(1);
        assertThat(run.err()).contains("no broker at " + NOBODY, "splashdam broker");
    }

    @Test
    void bootstrapServerHasAShortForm() {
        assertThat(CommandRun.of("topics", "--list", "--bootstrap", NOBODY).exitCode())
                .isEqualTo(4);
    }

    @Test
    void missingSettingsFileReturnsThree() throws IOException {
        try (var listening = new ServerSocket(0)) {
            String address = "localhost:" + listening.getLocalPort();

            var run = CommandRun.of("topics", "--list", "--bootstrap", address, "--command-config", "no-such-file");

            assertThat(run.exitCode()).isEqualTo(3);
            assertThat(run.err()).contains("cannot read no-such-file: no such file or directory; check");
        }
    }
}
