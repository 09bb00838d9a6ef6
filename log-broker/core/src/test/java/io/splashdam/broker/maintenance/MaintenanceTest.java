package io.splashdam.broker.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MaintenanceTest {
    @Test
    void eachPartitionIsMaintainedOnceIfThereAreMoreThanTheRingHasSlots(@TempDir Path directory) {
        try (Splashdam splashdam = Splashdam.open(directory, Map.of("ring.slots", "4", "journal.bytes", "8mb"))) {
            Broker broker = Broker.of(splashdam);
            splashdam.client().createTopic("wide", 20, Map.of());
            var maintained = new AtomicInteger();
            var maintenance = new Maintenance(
                    broker.partitions(),
                    broker.ring(),
                    broker.directory().writeOutage(),
                    new ExpiryClock(broker.clock(), () -> 0, true),
                    maintained::incrementAndGet);
            var busy = new CompletableFuture<Boolean>();
            broker.ring().run(nowMs -> busy.join());

            maintenance.run();
            maintenance.run();
            busy.complete(true);

            broker.ring().runAndWait(nowMs -> {});
            assertThat(maintained).hasValue(broker.partitions().all().size());
        }
    }
}
