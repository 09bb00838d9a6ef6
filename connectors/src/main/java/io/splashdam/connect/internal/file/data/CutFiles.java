package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.format.RecordFormat;
import io.splashdam.pipeline.connector.SourceOutput;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Notices that a file of a mirror has been cut, as by an interrupted copy. Some programs never end their last line, so the source
 * records whether this one does. Owned by one thread.
 */
final class CutFiles {
    private static final String ENDED = "lines-ended";

    private final DataFileOptions files;
    private final String key;
    private boolean endsLines;
    private boolean isExamined;

    /** @param prefix begins the keys of the source's offsets */
    CutFiles(DataFileOptions files, String prefix, Map<String, String> committed) {
        this.files = files;
        this.key = prefix + ENDED;
        this.endsLines = committed.containsKey(key);
    }

    /** Called with each file that is read. It examines one of them after each start. */
    void onRead(DataFile file, SourceOutput output) throws IOException {
        boolean hasLines = files.format() instanceof RecordFormat && file.size() > 0;
        if (isExamined || !files.isMirror() || !hasLines || files.isInBucket()) {
            return;
        }
        isExamined = true;
        if (endsLines == TextFileReader.endsWithinLine(file, files.charset())) {
            endsLines = !endsLines;
            output.setOffset(key, endsLines ? "true" : null);
        }
    }

    /** Returns a sentence if some files have been cut since they were read at these positions, or else an empty list. */
    List<String> obstacles(FileListing listing, Map<String, FilePosition> read) throws IOException {
        SortedSet<String> cut = new TreeSet<>();
        for (DataFile file : listing.files()) {
            if (endsLines
                    && read.get(file.name()) instanceof FilePosition before
                    && file.size() < before.length()
                    && TextFileReader.endsWithinLine(file, files.charset())) {
                cut.add(file.name());
            }
        }
        return FileListing.sentence(
                cut,
                "has become shorter and ends within a line; copy it again, or end its last line",
                "have become shorter and end within a line; copy them again, or end their last lines");
    }
}
