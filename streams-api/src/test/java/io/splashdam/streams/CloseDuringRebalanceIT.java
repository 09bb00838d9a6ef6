package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.processor.assignment.ApplicationState;
import io.splashdam.streams.processor.assignment.assignors.StickyTaskAssignor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloseDuringRebalanceIT {
    private static final int PARTITIONS = 2;

    /** Makes a rebalance last until the test gives it a permit. */
    public static class WaitingAssignor extends StickyTaskAssignor {
        private Semaphore permit;

        @Override
        public void configure(Map<String, ?> configs) {
            permit = (Semaphore) configs.get("permit");
        }

        @Override
        public TaskAssignment assign(ApplicationState state) {
            permit.acquireUninterruptibly();
            permit.release();
            return super.assign(state);
        }
    }

    @Test
    void aMemberFinishesItsRebalanceAndCommitsBeforeItCloses(@TempDir Path temp) throws Exception {
        Semaphore permit = new Semaphore(1);
        try (Rig rig = new Rig(temp);
                KafkaStreams streams = copying(rig, permit)) {
            streams.start();
            Rig.eventually(() -> assertThat(streams.metadataForLocalThreads())
                    .hasSize(PARTITIONS)
                    .allMatch(thread -> thread.activeTasks().size() == 1));
            permit.acquire();
            try {
                streams.addStreamThread();
                Rig.eventually(() -> assertThat(permit.hasQueuedThreads()).isTrue());
                // The leader waits for the permit. The other member processes its record, but cannot commit.
                IntStream.range(0, PARTITIONS).forEach(partition -> rig.lines.write("two", partition, "line"));
                Rig.eventually(() -> assertThat(rig.lines.values("out")).isNotEmpty());
                streams.close(Duration.ZERO);
            } finally {
                permit.release();
            }

            Rig.eventually(
                    () -> assertThat(streams.state().hasCompletedShutdown()).isTrue());
            assertThat(streams.state()).isEqualTo(KafkaStreams.State.NOT_RUNNING);
            assertThat(Embedded.on(rig.splashdam)
                            .unwrap(LogClient.class)
                            .committedOffsets("app")
                            .values())
                    .filteredOn(offset -> offset == 1)
                    .hasSameSizeAs(rig.lines.values("out"));
        }
    }

    private static KafkaStreams copying(Rig rig, Semaphore permit) {
        rig.client.createTopic("two", PARTITIONS, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("two").to("out");
        var settings = rig.settings("permit", permit, "task.assignor.class", WaitingAssignor.class.getName());
        settings.put("bootstrap.servers", rig.bootstrap());
        settings.put("processing.guarantee", "at_least_once");
        settings.put("num.stream.threads", PARTITIONS);
        settings.put("heartbeat.interval.ms", 50);
        return new KafkaStreams(builder.build(), settings);
    }
}
