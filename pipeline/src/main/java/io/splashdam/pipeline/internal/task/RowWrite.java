package io.splashdam.pipeline.internal.task;

/**
 * Describes a record that writes or deletes a row, and decides which of two such records wins. Texts are represented by hashes.
 *
 * @param source the source or file that has numbered the record, or 0
 * @param number the place of the record in its source
 * @param key stands for the topic and the key of the record; 0 if it has no key
 * @param partition the index among all partitions of the sink
 * @param writer the task that has written the record, if several tasks can write its key
 * @param fields has a bit for each field that is written. The lowest bit is always set
 * @param value stands for the written values
 */
record RowWrite(long timeMs, long source, long number, long key, long partition, long writer, long fields, long value) {
    /** The fields of a record that replaces or deletes the whole row. */
    static final long ALL_FIELDS = -1;

    /** Returns true if this record wins, even if the other one is read later. */
    boolean supersedes(RowWrite other) {
        boolean haveOrder = key != 0 && key == other.key && partition == other.partition && writer == other.writer;
        return !haveOrder && isNewerThan(other);
    }

    boolean isNewerThan(RowWrite other) {
        return timeMs > other.timeMs
                || (timeMs == other.timeMs && source != 0 && source == other.source && number > other.number);
    }

    /** Returns true if only chance decides the value of the row. A key in two partitions does not count, because its topic has grown. */
    boolean isTiedWith(RowWrite other) {
        return !isNewerThan(other)
                && !other.isNewerThan(this)
                && partition != other.partition
                && (key == 0 || key != other.key)
                && (fields == other.fields || fields == ALL_FIELDS || other.fields == ALL_FIELDS)
                && value != other.value;
    }

    /** Returns true if this record writes each field that another one writes. */
    boolean covers(RowWrite other) {
        return (other.fields & ~fields) == 0;
    }

    /** Returns this record as the successor of another one. The time of a row never goes back. */
    RowWrite after(RowWrite earlier) {
        return earlier.isNewerThan(this)
                ? new RowWrite(earlier.timeMs, earlier.source, earlier.number, key, partition, writer, fields, value)
                : this;
    }
}
