package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.kafka.PermittedSettings.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class PermittedSettingsTest {
    private static final String POLICY = "cleanup.policy";
    private static final String RETENTION = "retention.ms";
    private static final String TIMESTAMPS = "message.timestamp.type";
    private static final long DAY_MS = 86_400_000;
    private static final Map<String, String> WINDOWS = Map.of(POLICY, "compact,delete", RETENTION, "-1");
    private static final Predicate<Map<String, String>> THIRTY_DAYS = settings -> {
        long retentionMs = Long.parseLong(settings.getOrDefault(RETENTION, "0"));
        return retentionMs >= 0 && retentionMs <= 30 * DAY_MS;
    };

    private final Map<String, String> defaults = new HashMap<>(Map.of(RETENTION, days(7), TIMESTAMPS, "CreateTime"));

    private static String days(int count) {
        return String.valueOf(count * DAY_MS);
    }

    private Result find(
            Map<String, String> wanted, Map<String, String> required, Predicate<Map<String, String>> policy) {
        return new PermittedSettings(wanted, settings -> {
                    Map<String, String> values = new HashMap<>(defaults);
                    values.putAll(settings);
                    return Optional.of(values).filter(_ -> policy.test(settings));
                })
                .find(required);
    }

    @Test
    void eventsGetTheLongestRetention() {
        Result result = find(Map.of(RETENTION, "-1", "segment.bytes", "1048576"), Map.of(), THIRTY_DAYS);

        assertThat(result.settings()).isEqualTo(Map.of(RETENTION, days(30), "segment.bytes", "1048576"));
        assertThat(result.costs()).singleElement().asString().startsWith("with retention.ms=" + days(30) + ", records");
    }

    @Test
    void theLimitIsFoundWithoutThePermissionToReadDefaults() {
        defaults.clear();

        assertThat(find(Map.of(RETENTION, "-1"), Map.of(), THIRTY_DAYS).settings())
                .containsEntry(RETENTION, days(30));
    }

    @Test
    void rowsAreOnlyCompactedIfTheRetentionWouldDeleteThem() {
        assertThat(find(WINDOWS, Map.of(), THIRTY_DAYS).settings()).isEqualTo(Map.of(POLICY, "compact"));
        assertThat(find(WINDOWS, Map.of(RETENTION, days(31)), THIRTY_DAYS).settings())
                .isEqualTo(Map.of(POLICY, "compact"));
    }

    @Test
    void windowsExpireIfTheLimitCoversThem() {
        assertThat(find(WINDOWS, Map.of(RETENTION, days(2)), THIRTY_DAYS).settings())
                .isEqualTo(Map.of(POLICY, "compact,delete", RETENTION, days(30)));
    }

    @Test
    void whatTheUserHasChosenIsNeverReplaced() {
        assertThat(find(Map.of(RETENTION, days(31)), Map.of(RETENTION, days(31)), THIRTY_DAYS))
                .isNull();
        assertThat(find(WINDOWS, Map.of(POLICY, "compact,delete"), THIRTY_DAYS)).isNull();
    }

    @Test
    void aForbiddenSettingIsLeftOutUnlessEventTimesWouldBeLost() {
        Map<String, String> wanted = Map.of(TIMESTAMPS, "CreateTime");

        assertThat(find(wanted, Map.of(), Map::isEmpty)).isEqualTo(new Result(Map.of(), List.of()));
        defaults.put(TIMESTAMPS, "LogAppendTime");
        assertThat(find(wanted, Map.of(), Map::isEmpty)).isNull();
        defaults.clear();
        assertThat(find(wanted, Map.of(), Map::isEmpty).costs())
                .singleElement()
                .asString()
                .contains("LogAppendTime");
    }
}
