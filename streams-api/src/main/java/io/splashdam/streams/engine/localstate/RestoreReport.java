package io.splashdam.streams.engine.localstate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.streams.engine.log.KafkaPartitions;
import io.splashdam.streams.processor.StateRestoreListener;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the progress of one restoration and reports it to the listener. Owned by the restoring thread. */
final class RestoreReport implements RestoreProgress {
    private static final Logger log = LoggerFactory.getLogger(RestoreReport.class);
    private static final long LINE_EVERY_MS = 5_000;

    private final String store;
    private final TopicPartition changelog;
    private final StateRestoreListener listener;
    private final InstantSource clock;
    private long endOffset;
    private long loggedMs;
    private long reportedRecords;

    RestoreReport(String store, TopicPartition changelog, StateRestoreListener listener, InstantSource clock) {
        this.store = store;
        this.changelog = changelog;
        this.listener = listener;
        this.clock = clock;
    }

    @Override
    public void onPlanned(RestorePlan plan) {
        loggedMs = clock.millis();
        reportedRecords = 0;
        switch (plan) {
            case RestorePlan.Full full -> {
                endOffset = full.to();
                listener.onRestoreStart(KafkaPartitions.of(changelog), store, full.from(), full.to(), full.reason());
                if (full.to() > full.from()) {
                    log.info(
                            "Store {}, {}: restoring from the beginning, offsets {} to {}: {}",
                            store,
                            changelog,
                            full.from(),
                            full.to(),
                            full.reason());
                }
            }
            case RestorePlan.Tail tail -> {
                endOffset = tail.to();
                listener.onRestoreStart(KafkaPartitions.of(changelog), store, tail.from(), tail.to(), "");
                log.info("Store {}, {}: replaying offsets {} to {}", store, changelog, tail.from(), tail.to());
            }
            case RestorePlan.Complete _ -> {}
        }
    }

    @Override
    public void onRestored(long nextOffset, long recordsSoFar) {
        listener.onBatchRestored(KafkaPartitions.of(changelog), store, nextOffset - 1, recordsSoFar - reportedRecords);
        reportedRecords = recordsSoFar;
        long nowMs = clock.millis();
        if (nowMs - loggedMs >= LINE_EVERY_MS) {
            loggedMs = nowMs;
            log.info(
                    "Store {}, {}: at offset {} of {}, {} records restored",
                    store,
                    changelog,
                    nextOffset,
                    endOffset,
                    recordsSoFar);
        }
    }
}
