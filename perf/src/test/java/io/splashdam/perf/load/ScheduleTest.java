package io.splashdam.perf.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.shell.measure.Meter;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    @Test
    void producersShareTheRateAndSendNothingEarly() throws Exception {
        var meter = new Meter();
        var dueNs = new ConcurrentSkipListMap<Long, Long>();
        Schedule.Producer producer = schedule -> {
            while (schedule.awaitNext()) {
                assertThat(System.nanoTime()).isGreaterThanOrEqualTo(schedule.dueNs());
                assertThat(dueNs.put(schedule.index(), schedule.dueNs())).isNull();
            }
        };

        Schedule.run(new LoadPlan(100, Long.MAX_VALUE, 50_000, 0), meter, Collections.nCopies(3, producer));

        assertThat(meter.failure()).isNull();
        assertThat(dueNs).hasSize(100);
        dueNs.forEach((index, ns) -> assertThat(ns - dueNs.get(0L)).isEqualTo(index * 20_000));
    }

    @Test
    void theFailureOfOneProducerEndsAll() throws Exception {
        var meter = new Meter();
        var failure = new IllegalStateException("refused");
        Schedule.Producer failing = schedule -> {
            throw failure;
        };
        Schedule.Producer endless = schedule -> {
            while (schedule.awaitNext()) {
                meter.onCompleted(1, 0);
            }
        };

        Schedule.run(new LoadPlan(Long.MAX_VALUE, Long.MAX_VALUE, 0, 0), meter, List.of(endless, failing));

        assertThat(meter.failure()).isSameAs(failure);
    }
}
