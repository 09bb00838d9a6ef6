package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.Set;

/**
 * Takes the place of a source, and writes its share of the records that are due. All sources are
 * in the same pass. The thread of the source writes, and any thread may read the progress.
 */
final class Generator implements SourceConnector {
    /** The records of this interval share a commit, like those of a producer that lingers. */
    private static final long BATCH_NS = 10_000_000;

    /** Converts a {@link System#nanoTime} to the wall clock, equally for all generators. */
    private static final long EPOCH_MS = System.currentTimeMillis() - System.nanoTime() / 1_000_000;

    private final String topic;
    private final Multiplier multiplier;
    private final Share share;
    private final SchemaRecords schemas;
    private volatile Phase phase = Phase.NONE;
    private volatile long committed;

    Generator(String topic, Multiplier multiplier, Share share, SchemaRecords schemas) {
        this.topic = topic;
        this.multiplier = multiplier;
        this.share = share;
        this.schemas = schemas;
    }

    String topic() {
        return topic;
    }

    void begin(Phase next) {
        phase = next;
    }

    /** Returns the index in the whole load before which this source has committed its share. */
    long passed() {
        return share.placeOf(committed);
    }

    @Override
    public String system() {
        return "load generator";
    }

    @Override
    public Set<Trait> traits() {
        return schemas.hasSchema() ? Set.of() : Set.of(Trait.TEXT_KEYS);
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
            Phase current = phase;
            long due = current.due(nowNs);
            long nowMs = System.currentTimeMillis();
            for (long bytes = 0; share.placeOf(next) < due && bytes < maxBytes; next++) {
                SourceRecord record =
                        schemas.convert(share.isWholeLoad() ? multiplier.record(next, nowMs) : atDueTime(current));
                bytes += Sample.sizeOf(record);
                output.add(topic, record);
            }
            nextBatchNs = share.placeOf(next) < due ? nowNs : nowNs + BATCH_NS;
            return false;
        }

        /** The sources run on different threads, so the present time would reorder the partners of a join. */
        private SourceRecord atDueTime(Phase current) {
            long timeMs = EPOCH_MS + current.dueNs(share.placeOf(next)) / 1_000_000;
            SourceRecord record = multiplier.record(next, timeMs);
            return new SourceRecord(record.partition(), timeMs, record.key(), record.value(), record.headers());
        }

        @Override
        public void onCommitted() {
            committed = next;
        }
    }
}
