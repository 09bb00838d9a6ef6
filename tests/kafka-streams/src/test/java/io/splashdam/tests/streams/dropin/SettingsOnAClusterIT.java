package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.example.dropin.dsl.LowerCaseKeys;
import org.example.dropin.dsl.SettingsOnACluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the settings whose effect the test driver does not show. */
@Tag("soak")
class SettingsOnAClusterIT {
    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource
    void idlesForTheTableAndWritesADeadLetterWhenItStops(Library library) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            Topics topics = new Topics(splashdam.listen(0));
            topics.create(List.of("orders", "prices", "signals", "out", "dead"));
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", topics.bootstrap()))) {
                // Only the configured partitioner writes the key to partition 0, which is read.
                assertThat(Utils.toPositive(Utils.murmur2(new byte[] {'k'})) % 3)
                        .isNotZero();
                admin.createTopics(List.of(new NewTopic("started", 3, (short) 1)))
                        .all()
                        .get();
            }
            topics.write(List.of(record("orders", 20, "good"), record("orders", 40, "bad"), record("signals", 1, "x")));
            try (Program program =
                    new Program(library.classPath(), temp, SettingsOnACluster.class.getName(), topics.bootstrap())) {
                assertThat(topics.read("started", 1, program))
                        .as(program.output())
                        .containsExactly("k x 1");

                topics.write(List.of(record("prices", 10, "one"), record("prices", 30, "two")));
                assertThat(topics.read("out", 1, program)).containsExactly("k good for one 20");

                topics.write(List.of(record("prices", 50, "three")));
                assertThat(program.awaitEnd()).as(program.output()).isZero();
                assertThat(topics.read("dead", 2, program))
                        .singleElement()
                        .asString()
                        .startsWith("k bad 40 ")
                        .contains("__streams.errors.message=bad order", "__streams.errors.offset=1");
                assertThat(program.output()).contains("changelog: 67000 compact,delete");
            }
        }
    }

    /** Both libraries restore the row under the producer's key, and look it up under the serde's key. The warning's remedy keeps it. */
    @ParameterizedTest
    @CsvSource({
        "APACHE, all, false, all, null",
        "SPLASHDAM, all, true, all, null",
        "SPLASHDAM, none, false, none, one",
        "SPLASHDAM, all, true, none, one"
    })
    void warnsBeforeARestoreFromTheInputLosesARow(
            Library library, String optimization, boolean warns, String later, String restored) throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            Topics topics = new Topics(splashdam.listen(0));
            topics.create(List.of("orders", "prices", "out"));
            topics.write(List.of(new ProducerRecord<>("prices", 0, 10L, "K", "one"), record("orders", 20, "first")));
            try (Program first = lowerCaseKeys(library, topics, optimization)) {
                assertThat(topics.read("out", 1, first)).as(first.output()).containsExactly("k first for one 20");
                first.stop();
                assertThat(first.output().contains("prices writes a key as K, but the application as k"))
                        .as(first.output())
                        .isEqualTo(warns);
            }

            topics.write(List.of(record("orders", 30, "second")));
            try (Program second = lowerCaseKeys(library, topics, later)) {
                assertThat(topics.read("out", 2, second))
                        .as(second.output())
                        .containsExactly("k first for one 20", "k second for " + restored + " 30");
            }
        }
    }

    @Test
    @Tag("soak")
    void refusesAChangelogThatHasGrownWithItsInput() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            Topics topics = new Topics(splashdam.listen(0));
            topics.create(List.of("orders", "prices", "out"));
            topics.write(List.of(record("prices", 10, "one"), record("orders", 20, "first")));
            try (Program first = lowerCaseKeys(Library.SPLASHDAM, topics, "none")) {
                assertThat(topics.read("out", 1, first)).containsExactly("k first for one 20");
                first.stop();
            }
            topics.names().stream()
                    .filter(topic -> topic.matches("orders|prices|.*-changelog"))
                    .forEach(topic -> Broker.of(splashdam).client().growTopic(topic, 8));

            try (Program second = lowerCaseKeys(Library.SPLASHDAM, topics, "none")) {
                second.awaitEnd();
                assertThat(second.output()).containsSubsequence(" stops: ", "8 tasks instead of");
            }
        }
    }

    private Program lowerCaseKeys(Library library, Topics topics, String optimization) throws IOException {
        return new Program(
                library.classPath(),
                temp,
                "-Dtest.log.level=WARN",
                LowerCaseKeys.class.getName(),
                topics.bootstrap(),
                optimization);
    }

    private static ProducerRecord<String, String> record(String topic, long timestampMs, String value) {
        return new ProducerRecord<>(topic, 0, timestampMs, "k", value);
    }
}
