package io.splashdam.pipeline.internal.pause;

import io.splashdam.broker.console.PauseReport;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.engine.operator.FailedRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares pauses between the processes of a pipeline (docs/internals/design/errors.md). A paused part has a record in
 * the log, and whoever deletes that record lets the part try again, in all processes. Thread-safe. Only
 * {@link #elsewhere} does not wait for the log.
 */
final class PauseLog {
    /** Named like the part. If several processes pause a part, the record is that of the last one. */
    private static final RecordType<Entry> PAUSE = RecordType.of("pause", Entry.class);

    private final PipelineRecords records;
    private final Supplier<Map<String, Entry>> here;
    private final Consumer<String> resumeHere;

    /** The pauses of this process that have been stored, by part. */
    private Map<String, Entry> written = Map.of();

    private long readVersion = Long.MIN_VALUE;
    private volatile Map<String, Entry> elsewhere = Map.of();

    /**
     * Describes a pause for any process.
     *
     * @param record the record that can be skipped, or null
     * @param isRetrying true if the part tries again by itself
     */
    record Entry(
            String process,
            String cause,
            long sinceMs,
            boolean isRetrying,
            @Nullable FailedRecord record,
            String deadLetterTopic) {
        /** Returns the name of the record, or an empty text. */
        String recordName() {
            return Objects.toString(record, "");
        }

        PauseReport report(String pipelineId, String part) {
            FailedRecord position = Objects.requireNonNullElse(record, new FailedRecord("", -1, -1, ""));
            return new PauseReport(
                    pipelineId,
                    part,
                    process,
                    cause,
                    sinceMs,
                    isRetrying,
                    recordName(),
                    position.topic(),
                    position.partition(),
                    position.offset(),
                    deadLetterTopic);
        }
    }

    /**
     * @param here returns the pauses of this process, by part
     * @param resumeHere lets a part of this process try again, if it is paused
     */
    PauseLog(PipelineRecords records, Supplier<Map<String, Entry>> here, Consumer<String> resumeHere) {
        this.records = records;
        this.here = here;
        this.resumeHere = resumeHere;
    }

    /** Returns the pauses of other processes at the last {@link #exchange}, by part. */
    Map<String, Entry> elsewhere() {
        return elsewhere;
    }

    /** Resumes the parts whose records have been deleted, stores what has changed in this process, and reads the other pauses. */
    synchronized void exchange() {
        long version = records.version(PAUSE);
        if (version == readVersion && written.equals(here.get())) {
            return;
        }
        Metadata stored = records.read();
        if (readVersion == Long.MIN_VALUE) {
            // A new process may have corrected code, or replace one that was killed while it was paused.
            stored.all(PAUSE).keySet().forEach(part -> stored.delete(PAUSE, part));
        }
        Map<String, Entry> kept = new HashMap<>(written);
        kept.keySet().retainAll(stored.all(PAUSE).keySet());
        written.keySet().stream().filter(part -> !kept.containsKey(part)).forEach(resumeHere);
        written = kept;
        store(stored, here.get());
        readVersion = version;
    }

    /** Lets a part try again in all processes. */
    synchronized void resume(String part) {
        records.delete(PAUSE, part);
        resumeHere.accept(part);
        exchange();
    }

    /** Deletes the records of this process, whose parts have stopped. */
    synchronized void leave() {
        if (!written.isEmpty()) {
            store(records.read(), Map.of());
        }
    }

    private void store(Metadata stored, Map<String, Entry> present) {
        written.keySet().stream()
                .filter(part -> !present.containsKey(part))
                .forEach(part -> stored.delete(PAUSE, part));
        present.forEach((part, entry) -> {
            if (!entry.equals(written.get(part))) {
                stored.put(PAUSE, part, entry);
            }
        });
        stored.write();
        written = present;
        Map<String, Entry> others = stored.all(PAUSE);
        others.keySet().removeAll(present.keySet());
        elsewhere = others;
    }
}
