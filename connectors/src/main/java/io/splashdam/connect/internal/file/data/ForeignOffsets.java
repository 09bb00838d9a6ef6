package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.log.LogPositions;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.remedy.EditText;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Describes the offsets that were committed under the name of a source of data files, but by another type of source, or for a
 * table instead of events or the reverse. They cannot be continued. Immutable.
 */
final class ForeignOffsets {
    private static final Set<String> IDENTITY = Set.of(WriterId.KEY, EventOffsets.LAST_READING, FilesPlace.KEY);

    private final DataFileOptions files;
    private final Set<String> keys;
    private final boolean hasMarkedRecords;

    /** True for a mirror that follows a source {@code log}, whose records have no marks. */
    private final boolean replacesLog;

    ForeignOffsets(DataFileOptions files, Map<String, String> committed, Predicate<String> isOwn) {
        this.files = files;
        this.keys = committed.keySet().stream()
                .filter(key -> !isOwn.test(key) && !IDENTITY.contains(key) && !key.equals(BinaryColumns.KEY))
                .collect(Collectors.toSet());
        this.hasMarkedRecords = committed.containsKey(WriterId.KEY);
        this.replacesLog = files.isMirror() && keys.stream().anyMatch(LogPositions::isProperty);
    }

    /** Returns the offsets that a source keeps when it reads all its files again. */
    static Map<String, String> identity(Map<String, String> committed) {
        Map<String, String> kept = new HashMap<>();
        IDENTITY.stream().filter(committed::containsKey).forEach(key -> kept.put(key, committed.get(key)));
        return kept;
    }

    /** Returns the failure of a source that cannot continue. */
    static IOException failure(DataFileOptions files, List<String> edits) {
        String answers = files.isMirror()
                ? Remedy.RECALCULATE + " to calculate the results from the present files, or " + PipelineRemedies.ACCEPT
                        + " to keep the results and continue with later changes"
                : PipelineRemedies.reread(files.context().name())
                        + " to replace the records that the files still hold, or " + PipelineRemedies.ACCEPT
                        + " to keep the old records and read only the new ones";
        String findings = edits.stream().map(EditText::finding).collect(Collectors.joining(", and "));
        return new QuestionException(
                findings + ", so the source cannot continue; use " + answers + EditText.hints(edits));
    }

    /** Says that the topic of a mirror may have records which the files have forgotten. */
    static String formerFeed(DataFileOptions files) {
        return files.pattern() + " has changed while it was read as a feed, and is now a mirror";
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    Set<String> keys() {
        return keys;
    }

    /** Says why the source cannot continue, if there are foreign offsets. */
    List<String> edits() {
        if (isEmpty()) {
            return List.of();
        }
        if (keys.stream().noneMatch(files.isTable() ? EventOffsets::isOwn : TableOffsets::isState)) {
            return List.of("another type of source has written the topic of " + files.pattern());
        }
        return List.of(files.pattern()
                + (files.isTable()
                        ? " was read as events and is now read as a table"
                        : " was read as a table and is now read as events"));
    }

    /** Returns true if a new reading replaces a record of the topic. */
    boolean isReplaced(SourceRecord record, WriterId writer) {
        return writer.hasWritten(record) || (replacesLog && LineHeader.markOf(record.headers()) == null);
    }

    /** Says so if a new reading cannot recognize the records of the earlier source. */
    List<String> obstacles() {
        if (replacesLog) {
            return List.of("the records of the earlier source log cannot be told from those of producers, so "
                    + files.pattern() + " would replace both");
        }
        return isEmpty() || hasMarkedRecords
                ? List.of()
                : List.of("the records of an earlier source stay in the topic, and " + files.pattern()
                        + " may repeat them");
    }
}
