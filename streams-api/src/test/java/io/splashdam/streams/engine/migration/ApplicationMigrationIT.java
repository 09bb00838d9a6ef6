package io.splashdam.streams.engine.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Migrates stores of format 2 that the archives of {@code ReleasedPipelinesIT} do not have. */
class ApplicationMigrationIT {
    private static final String DEFINITIONS = "app-store-definitions";
    private static final String CHANGELOG = "app-sums-changelog";

    private final Splashdam broker = Splashdam.inMemory();
    private final LogClient log = Embedded.on(broker).unwrap(LogClient.class);

    @AfterEach
    void close() {
        log.close();
        broker.close();
    }

    @Test
    void classesOfTheJdkGetTheirPresentTagsAndThoseOfTheUserKeepTheirs() {
        append(DEFINITIONS, "@format", "2");
        append(DEFINITIONS, "sums", "keys=declared types\nvalues=declared types\ntypes=Period\n");
        append(CHANGELOG, "\377key of MonthDay:\"--03-02\"", "old");
        append(CHANGELOG, "\377key of MonthDay:\"--03-02\"", "\377ZoneId:\"Europe/Oslo\"");
        append(CHANGELOG, "replaced", "\377ZoneId:\"Europe/Rome\"");
        append(CHANGELOG, "replaced", "text");
        append(CHANGELOG, "enum", "\377Period:\"WEEK\"");

        new ApplicationMigration(log, "app").run();

        assertThat(entries())
                .isEqualTo(Map.of(
                        "\377key of monthday:\"--03-02\"", "\377zoneid:\"Europe/Oslo\"",
                        "replaced", "text",
                        "enum", "\377Period:\"WEEK\""));
        assertThat(CompactedTopic.read(log, DEFINITIONS, 0))
                .containsOnlyKeys("@format", "sums")
                .containsEntry("@format", "4");
    }

    @Test
    void unreadRecordsBeforeADeduplicationAreRefusedAndNothingIsWritten() {
        append(DEFINITIONS, "@format", "2");
        append(DEFINITIONS, "ids-store", "windows=deduplication\nexchange=topic\nrepartitions=ids-by-id-repartition\n");
        append("app-ids-by-id-repartition", "\"o1\"", "row");

        assertThatThrownBy(() -> new ApplicationMigration(log, "app").run())
                .hasMessageContainingAll("app-ids-by-id-repartition", "until it has caught up");

        assertThat(CompactedTopic.read(log, DEFINITIONS, 0)).containsEntry("@format", "2");
    }

    private void append(String topic, String key, String value) {
        log.createTopicIfAbsent(topic, 1, Map.of());
        try (OutputTransaction writer = OutputTransaction.atLeastOnce(log, "test", "test")) {
            writer.topic(topic)
                    .append(0, Row.reusable().wrap(key.getBytes(ISO_8859_1), value.getBytes(ISO_8859_1), 1, List.of()));
            writer.commit();
        }
    }

    private Map<String, String> entries() {
        Map<String, String> entries = new HashMap<>();
        CompactedTopic.forEach(
                log.changelog(CHANGELOG, 0),
                0,
                (timestampMs, key, keyAt, keyLength, value, valueAt, valueLength) -> entries.compute(
                        new String(key, keyAt, keyLength, ISO_8859_1),
                        (same, before) ->
                                valueLength < 0 ? null : new String(value, valueAt, valueLength, ISO_8859_1)));
        return entries;
    }
}
