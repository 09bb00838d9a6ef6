package io.splashdam.pipeline.task;

import io.splashdam.streams.engine.time.CommitMetadata;

/**
 * Holds the offsets of a partition that a sink does not write. They are stored in the metadata of its committed offset (ADR 216).
 * A range from 0 has never been sent. A later range has been sent, and lies behind records that are being sent after all.
 *
 * @param end exclusive
 */
public record OmittedOffsets(long from, long end) {
    public static final OmittedOffsets NONE = new OmittedOffsets(0, 0);

    private static final String FROM = "@omit.from";
    private static final String END = "@omit.end";

    public static OmittedOffsets of(String committedMetadata) {
        var entries = CommitMetadata.decode(committedMetadata).emittedMs();
        return new OmittedOffsets(entries.getOrDefault(FROM, 0L), entries.getOrDefault(END, 0L));
    }

    public CommitMetadata addTo(CommitMetadata metadata) {
        return from < end ? metadata.with(FROM, from).with(END, end) : metadata;
    }

    /** Returns true if the records before {@link #end} have never been sent. */
    public boolean isUnsent() {
        return from == 0 && end > 0;
    }

    boolean contains(long offset) {
        return from <= offset && offset < end;
    }
}
