package io.splashdam.broker.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PurgatoryTest {
    private final Purgatory purgatory = new Purgatory();
    private final List<String> outcomes = new ArrayList<>();

    private void add(String name, boolean isOfProducer) {
        purgatory.add(100, 0, 30_000, new CommitCallback() {
            @Override
            public void onCommitted() {
                outcomes.add(name + " committed");
            }

            @Override
            public void onNotCommitted(ErrorCode error, String message) {
                outcomes.add(name + " " + error);
            }

            @Override
            public boolean waitsBelowMinIsr() {
                return isOfProducer;
            }
        });
    }

    @Test
    void markerTimesOutWhileTheHighWatermarkAdvancesButAProducerOnlyWhenItStandsStill() {
        add("producer", true);
        add("marker", false);

        purgatory.expire(29_000, 29_999, ErrorCode.REQUEST_TIMED_OUT, () -> "");
        assertThat(outcomes).isEmpty();
        purgatory.expire(29_000, 30_000, ErrorCode.REQUEST_TIMED_OUT, () -> "");
        assertThat(outcomes).containsExactly("marker REQUEST_TIMED_OUT");
        purgatory.expire(29_000, 59_000, ErrorCode.REQUEST_TIMED_OUT, () -> "");
        purgatory.completeUpTo(100);

        assertThat(outcomes).containsExactly("marker REQUEST_TIMED_OUT", "producer REQUEST_TIMED_OUT");
    }
}
