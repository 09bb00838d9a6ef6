package io.splashdam.pipeline.internal.migration;

import io.splashdam.pipeline.connector.SourceConnector;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the offsets of the sources of another module, which provides it as a service. Immutable. */
public interface SourceMigration {
    /**
     * Converts the offsets of format 2, and changes nothing.
     *
     * @param former has these offsets, and a history without marks
     * @param hasWholeHistory false if records of the topic may have been deleted
     * @return nothing if the offsets stay as they are
     */
    Optional<Migrated> migrate(SourceConnector source, SourceConnector.Context former, boolean hasWholeHistory)
            throws IOException;

    /**
     * Holds the result of a conversion.
     *
     * @param writer the id in the offsets, with which the marks of the source's records begin
     * @param files the names of the files that the source has read, without their directories
     * @param hasRecordsWithoutLine true if it has written records that name no line of a file
     * @param hasOtherFingerprint true if the source had another class, so that its settings cannot be compared
     */
    record Migrated(
            Map<String, String> offsets,
            String writer,
            Set<String> files,
            boolean hasRecordsWithoutLine,
            boolean hasOtherFingerprint) {}
}
