package io.splashdam.connect.internal.file.read;

import io.splashdam.streams.engine.source.LineHeader;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the records of a source their marks; see {@link LineHeader}.
 *
 * @param writer identifies the source, and begins each mark
 * @param nextId returns the id of the next record, which is not negative. Null if all records have the same mark
 */
public record Marks(String writer, @Nullable LongSupplier nextId) {
    /** Gives no record a mark. */
    public static final Marks NONE = new Marks("", null);

    /** Returns the mark of the next record. */
    public String next() {
        return nextId == null ? writer : writer + Long.toString(nextId.getAsLong(), LineHeader.MarkedLines.RADIX);
    }
}
