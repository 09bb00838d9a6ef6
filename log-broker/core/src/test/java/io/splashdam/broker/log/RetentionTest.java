package io.splashdam.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RetentionTest {
    @Test
    void retentionBySizeKeepsAtLeastTheConfiguredBytes() {
        LogConfig config =
                LogConfigBuilder.fromDefaults().withRetention(-1, 250, 0).build();
        List<Retention.Candidate> rolled = List.of(
                new Retention.Candidate(10, 100, false),
                new Retention.Candidate(20, 100, false),
                new Retention.Candidate(30, 100, false));
        assertThat(Retention.startOffset(rolled, config, 350, Long.MAX_VALUE)).isEqualTo(10);
        assertThat(Retention.startOffset(rolled, config, 349, Long.MAX_VALUE)).isEqualTo(-1);
    }

    @Test
    void retentionByTimeStopsAtTheFirstSegmentThatHasNotExpired() {
        LogConfig config =
                LogConfigBuilder.fromDefaults().withRetention(5, -1, 0).build();
        List<Retention.Candidate> rolled = List.of(
                new Retention.Candidate(10, 1, true),
                new Retention.Candidate(20, 1, false),
                new Retention.Candidate(30, 1, true));
        assertThat(Retention.startOffset(rolled, config, 3, Long.MAX_VALUE)).isEqualTo(10);
        assertThat(Retention.startOffset(rolled, config, 3, 9)).isEqualTo(-1);
    }
}
