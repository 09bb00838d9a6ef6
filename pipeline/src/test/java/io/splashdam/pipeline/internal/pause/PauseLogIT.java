package io.splashdam.pipeline.internal.pause;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks how pauses begin and end when processes come and go (docs/internals/design/errors.md). */
class PauseLogIT {
    private static final String PART = "app.sums";

    private final Splashdam broker = Splashdam.inMemory();
    private final LogClient logClient = KafkaCluster.at(broker.listen(0), Map.of());
    private final Instance first = new Instance("first");
    private final Instance second = new Instance("second");
    private final Instance observer = new Instance("observer");

    /** Stands for a process that has started. */
    private final class Instance {
        final String name;
        final Map<String, PauseLog.Entry> pauses = new HashMap<>();
        final PauseLog log =
                new PauseLog(new PipelineRecords(logClient, "shop"), () -> Map.copyOf(pauses), pauses::remove);

        Instance(String name) {
            this.name = name;
            log.exchange();
        }

        PauseLog.Entry pauseAt(long offset) {
            var entry =
                    new PauseLog.Entry(name, "bad", 17, false, new FailedRecord("orders", 0, offset, ""), "letters");
            pauses.put(PART, entry);
            log.exchange();
            return entry;
        }

        Map<String, PauseLog.Entry> pausesOfOthers() {
            log.exchange();
            return log.elsewhere();
        }
    }

    @AfterEach
    void stop() {
        logClient.close();
        broker.close();
    }

    @Test
    void oneDecisionResumesAllProcessesThatHavePausedAPart() {
        first.pauseAt(5);
        PauseLog.Entry last = second.pauseAt(9);
        assertThat(observer.pausesOfOthers()).containsExactly(Map.entry(PART, last));
        assertThat(first.pausesOfOthers()).isEmpty();
        assertThat(first.pauses).containsKey(PART);

        observer.log.resume(PART);
        first.log.exchange();
        second.log.exchange();

        assertThat(first.pauses).isEmpty();
        assertThat(second.pauses).isEmpty();
        assertThat(observer.pausesOfOthers()).isEmpty();
    }

    @Test
    void aStartEndsThePauseOfAKilledProcess() {
        first.pauseAt(5);
        assertThat(observer.pausesOfOthers()).containsKey(PART);

        assertThat(new Instance("successor").pausesOfOthers()).isEmpty();

        assertThat(observer.pausesOfOthers()).isEmpty();
    }

    @Test
    void aPauseEndsWithItsProcessOrWithItsFailure() {
        first.pauseAt(5);
        first.log.leave();
        assertThat(observer.pausesOfOthers()).isEmpty();

        second.pauseAt(5);
        assertThat(observer.pausesOfOthers()).containsKey(PART);
        second.pauses.clear();
        second.log.exchange();
        assertThat(observer.pausesOfOthers()).isEmpty();
    }
}
