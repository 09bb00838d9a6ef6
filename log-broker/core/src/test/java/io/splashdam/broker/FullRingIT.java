package io.splashdam.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.ring.FullRing;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests of the broker while all slots of the ring are in use, although hardly any bytes are. */
@Timeout(60)
class FullRingIT {
    @TempDir
    Path directory;

    @Test
    void aDeletionOfRecordsWaitsForAFreeSlot() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory, Map.of("ring.slots", "4"))) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("t", 1, Map.of());
            client.append("t", 0, SplashdamIT.batch("a", "b"));
            CompletableFuture<Long> deletion;
            try (FullRing full = new FullRing(splashdam.broker().ring())) {
                deletion = client.deleteRecordsBefore("t", 0, 1);
                assertThat(deletion).isNotDone();
            }
            assertThat(deletion.get(30, TimeUnit.SECONDS)).isEqualTo(1);
        }
    }
}
