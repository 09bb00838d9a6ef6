package io.splashdam.broker.share.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares our share partition with Kafka's in random sequences of steps. */
class SharePartitionAgainstKafkaTest {
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    private static final int SEEDS = Integer.getInteger("seeds", Soak.size(100_000, 300));
    private static final int STEPS = 100;

    @Test
    @Tag("scaled")
    void recordsDeliveryCountsAndStartOffsetAreTheSameAsInKafka() {
        var counts = new DeliveryCounts();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            run(seed, counts);
        }

        System.out.printf(
                "share partitions: as Kafka in %d seeds; %d delivered, %d renewed, %d expired, %d exhausted, %d refusals%n",
                SEEDS, counts.delivered, counts.renewed, counts.expired, counts.exhausted, counts.refused);
        assertThat(counts.delivered).isGreaterThan(20L * SEEDS);
    }

    private static void run(long seed, DeliveryCounts counts) {
        var pair = new SharePartitionPair(seed, counts);
        try {
            for (int step = 0; step < STEPS; step++) {
                pair.step();
            }
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "Seed " + seed
                            + "; alone: mvn -pl log-broker/core -am test -Dtest=SharePartitionAgainstKafkaTest -Dseed="
                            + seed + " -Dseeds=1; the steps:\n  " + String.join("\n  ", pair.script()),
                    e);
        }
    }
}
