package io.splashdam.pipeline.internal.task;

import io.splashdam.streams.engine.log.LogClient.Commit;

/**
 * Holds the offsets of a partition that a sink does not write. They are stored in the metadata of its committed offset
 * (docs/internals/design/recalculation.md). A range from 0 has never been sent. A later range has been sent, and lies
 * behind records that are being sent after all.
 *
 * @param end exclusive
 */
public record OmittedOffsets(long from, long end) {
    public static final OmittedOffsets NONE = new OmittedOffsets(0, 0);

    private static final String FROM = "@omit.from";
    private static final String END = "@omit.end";

    public static OmittedOffsets of(Commit commit) {
        return new OmittedOffsets(commit.entry(FROM, 0), commit.entry(END, 0));
    }

    public Commit addTo(Commit commit) {
        return from < end ? replaceIn(commit) : commit;
    }

    /** Like {@link #addTo}, but an empty range replaces the range of the commit too. */
    Commit replaceIn(Commit commit) {
        return commit.with(FROM, from).with(END, end);
    }

    /** Returns true if the records before {@link #end} have never been sent. */
    public boolean isUnsent() {
        return from == 0 && end > 0;
    }

    boolean contains(long offset) {
        return from <= offset && offset < end;
    }
}
