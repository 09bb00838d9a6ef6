package io.splashdam.pipeline.connector;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes an external system to read from. Immutable; a new {@link Source} is opened after each failure.
 *
 * <p>A snapshot is existing data that a source finds at once. An append that pauses can become several snapshots, and windows wait
 * only briefly between them. If a program writes unsorted lines slowly, let it move a finished file into place, or raise
 * {@code late.records.wait.ms}.
 */
public interface SourceConnector extends Connector {
    /**
     * Opens the source at the last committed offsets.
     *
     * @throws RetriableFailure when the call may succeed later
     * @throws IOException for any other failure, with one line that says what failed, where, and what to do
     */
    Source open(Context context) throws IOException;

    /** Returns what the pipeline should know about the records of this source. */
    default Set<Trait> traits() {
        return Set.of();
    }

    /** Returns a source offset as the console shows it, or an empty string to leave it out. */
    default String position(String sourcePartition, String offset) {
        return sourcePartition + ": " + offset;
    }

    /** Describes the records of a source. */
    enum Trait {
        /** All keys are text, also numeric ids. A pipeline refuses a table that expects binary numbers. */
        TEXT_KEYS,
        /** The source does not repeat a row that stays the same. Its topic is compacted, unless the user declares another policy. */
        COMPACTED,
        /**
         * The source copies another log with its timestamps. Its records can be old, and its partitions advance at different speeds,
         * so applications with state wait until the existing records have been copied.
         */
        COPIES_LOG,
        /** Reading changes the origin, for example by moving files. A copy of the pipeline would take input away from the original. */
        CONSUMES_ORIGIN,
        /**
         * The source delivers exports, such as nightly files, so it can be quiet although events happen. Timers take its input as
         * complete only up to its newest record, also in a service.
         */
        EXPORTS
    }

    /** Says what the readers of a topic do with a record that repeats an earlier one, or is a later version of it. */
    enum Repeats {
        /** It counts again, or the readers are unknown. */
        COUNT,
        /** The readers decide by its id or its time, as {@code deduplicate} and versioned tables do. */
        ARE_RECOGNIZED,
        /** It replaces the row of the earlier record, as in a table or in a sink that upserts. */
        REPLACE
    }

    /**
     * Describes the readers of a topic, for a source that can pass on either new events or all changes of rows.
     *
     * @param rowKeys has an element for each table without event times, and for each sink that upserts: the fields that name its row, or an
     *     empty list if the key of the record names it
     * @param hasOthers true if there are further readers, or the readers are unknown
     */
    record Readers(List<List<String>> rowKeys, boolean hasOthers) {
        /** Describes a topic outside of a pipeline. */
        public static final Readers UNKNOWN = new Readers(List.of(), true);

        /** Copies the list. */
        public Readers {
            rowKeys = List.copyOf(rowKeys);
        }
    }

    /**
     * Holds the parameters for opening a source. Most sources need only the offsets.
     *
     * @param name the name of the source in its pipeline, for messages
     * @param offsets the last committed offset that was passed to {@link SourceOutput#setOffset}, by source partition. A source
     *     partition that was never read is missing
     * @param isOnce true if the source is closed when it has no backlog, as in a run. It should not wait for input to settle
     * @param isTable true if the pipeline reads the topic only as a table without event times. The source may then pass on an edit
     *     of its input as new, changed and deleted rows
     * @param repeats what the readers of the topic do with a repeated record
     * @param readers which of the readers keep rows
     * @param history reads the topic to which the source writes
     * @param wakeUp makes the next poll happen before {@code poll.interval.ms} has passed. Any thread may run it when there is new input
     */
    record Context(
            String name,
            Map<String, String> offsets,
            boolean isOnce,
            boolean isTable,
            Repeats repeats,
            Readers readers,
            SourceHistory history,
            Runnable wakeUp) {
        /** Creates the parameters for a topic with {@linkplain Readers#UNKNOWN unknown readers}. */
        public Context(
                String name,
                Map<String, String> offsets,
                boolean isOnce,
                boolean isTable,
                Repeats repeats,
                SourceHistory history,
                Runnable wakeUp) {
            this(name, offsets, isOnce, isTable, repeats, Readers.UNKNOWN, history, wakeUp);
        }

        /** Returns the parameters for reading an input once and outside a pipeline, as in a test. */
        public static Context once(String name, Map<String, String> offsets) {
            return new Context(name, offsets, true, false, Repeats.COUNT, (fromMs, receiver) -> {}, () -> {});
        }
    }
}
