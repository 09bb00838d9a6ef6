package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.Set;

/**
 * Takes the place of a source, and writes its share of the records that are due. The shares are in the ratio of the samples, so
 * that all sources are in the same pass. The thread of the source writes, and any thread may read the progress.
 */
final class Generator implements SourceConnector {
    /** The records of this interval share a commit, like those of a producer that lingers. */
    private static final long BATCH_NS = 10_000_000;

    private final String topic;
    private final Multiplier multiplier;
    private final long allSamplesSize;
    private volatile Phase phase = Phase.NONE;
    private volatile long committed;

    Generator(String topic, Multiplier multiplier, long allSamplesSize) {
        this.topic = topic;
        this.multiplier = multiplier;
        this.allSamplesSize = allSamplesSize;
    }

    String topic() {
        return topic;
    }

    void begin(Phase next) {
        phase = next;
    }

    /** Returns the index in the whole load before which this source has committed its share. */
    long passed() {
        return ((committed + 1) * allSamplesSize - 1) / multiplier.sampleSize();
    }

    @Override
    public String system() {
        return "load generator";
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TEXT_KEYS);
    }

    @Override
    public Source open(Context context) {
        return new Writer();
    }

    private final class Writer implements Source {
        private long next = committed;
        private long nextBatchNs = System.nanoTime();

        @Override
        public boolean poll(SourceOutput output, long maxBytes) {
            long nowNs = System.nanoTime();
            if (nowNs - nextBatchNs < 0) {
                return false;
            }
            long due = phase.due(nowNs) * multiplier.sampleSize() / allSamplesSize;
            long nowMs = System.currentTimeMillis();
            for (long bytes = 0; next < due && bytes < maxBytes; next++) {
                SourceRecord record = multiplier.record(next, nowMs);
                byte[] value = record.value();
                bytes += 1 + (value == null ? 0 : value.length);
                output.add(topic, record);
            }
            nextBatchNs = next < due ? nowNs : nowNs + BATCH_NS;
            return false;
        }

        @Override
        public void onCommitted() {
            committed = next;
        }
    }
}
