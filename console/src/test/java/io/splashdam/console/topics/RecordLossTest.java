package io.splashdam.console.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordLossTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retention.ms=7d               | retention.ms=3d                     | older than 3 days
            retention.ms=-1               | retention.ms                        | older than 7 days
            retention.ms=1d               | retention.ms                        |
            retention.ms=7d               | retention.ms=-1                     |
            retention.ms=7d               | retention.bytes=1000                | more than 1,000 bytes
            cleanup.policy=compact        | retention.ms=1h                     |
            cleanup.policy=compact        | cleanup.policy                      | older than 7 days
            cleanup.policy=compact        | delete.retention.ms=1s              | tombstones
            cleanup.policy=delete         | cleanup.policy=compact              | a later one
            cleanup.policy=compact,delete | cleanup.policy=compact              |
            min.insync.replicas=2         | min.insync.replicas=1               | acknowledged
            min.insync.replicas=2         | min.insync.replicas=3               |
            durability=fsync              | durability=os                       | acknowledged
            durability=os                 | segment.ms=1h                       |
            durability=os                 | unclean.leader.election.enable=true | acknowledged
            """)
    void onlyAChangeThatCanLoseRecordsHasAWarning(String setting, String change, String expected) {
        TopicConfig before = with(TopicConfig.defaults(), setting);

        assertThat(new RecordLoss(before, with(before, change)).warning().orElse("none"))
                .contains(expected == null ? "none" : expected);
    }

    private static TopicConfig with(TopicConfig config, String change) {
        String[] words = change.split("=", 2);
        return config.with(List.of(
                words.length == 1
                        ? new ConfigChange(ConfigChange.Op.DELETE, change, null)
                        : new ConfigChange(ConfigChange.Op.SET, words[0], words[1])));
    }
}
