package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for clusters also give sensible answers on a single node. */
class ReplicaToolsOnOneNodeIT {
    private static TestBroker broker;

    @BeforeAll
    static void start() {
        broker = TestBroker.start();
        broker.run("topics --create --topic t --partitions 2");
        broker.withInput("a\nb\nc\n", "produce --topic t");
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            reassign --balance --throttle 1mb     | 0 | no replica has to move
            reassign --cancel                     | 0 | no reassignment is running
            reassign --replication-factor 3       | 2 | t-0 needs 3 replicas, but can use 1 broker
            reassign --away-from 9                | 3 | there is no broker 9
            elect-leaders                         | 0 | no partition needs an election
            elect-leaders --topic t --partition 2 | 3 | there is no partition t-2
            verify-replicas --topic t             | 0 | checked 3 offsets in 2 partitions with 2 replicas: no difference
            verify-replicas --since 2999-01-01    | 0 | checked 0 offsets
            verify-replicas --topic u             | 3 | no topic matches 'u'
            state-changes                         | 0 | serves no state-change log
            cluster --unregister 1                | 5 | has replicas of t-0, t-1
            """)
    void commandExplainsItself(String line, int exitCode, String text) {
        assertResult(broker.run(line), exitCode, text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "partition": 1, "replicas": [1], "log_dirs": ["any"] | 0 | 2 partitions complete
            "partition": 1, "replicas": [1], "log_dirs": ["/a"]  | 2 | remove log_dirs
            "partition": 1, "replicas": [1, 1]                   | 2 | not distinct broker ids
            "partition": 1, "replicas": [1.5]                    | 2 | not distinct broker ids
            "partition": 1, "replica": [1]                       | 2 | t-1 has no replicas
            "partition": 0, "replicas": [1]                      | 2 | t-0 twice
            "partition": 1,                                      | 2 | not valid JSON
            "partition": 2, "replicas": [1]                      | 3 | there is no partition t-2
            "partition": 1, "replicas": [1, 7]                   | 3 | there is no broker 7
            """)
    void planIsValidated(String entry, int exitCode, String text, @TempDir Path directory) throws IOException {
        Path plan = Files.writeString(directory.resolve("plan.json"), """
                {"partitions": [{"topic": "t", "partition": 0, "replicas": [1]}, {"topic": "t", %s}]}
                """.formatted(entry));

        assertResult(broker.run("reassign --execute --reassignment-json-file " + plan), exitCode, text);
    }

    private static void assertResult(CommandRun run, int exitCode, String text) {
        assertThat(run.out() + run.err()).contains(text);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }
}
