package io.splashdam.app.dump;

import io.splashdam.shell.Json;
import io.splashdam.shell.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Prints the content of files: entries, problems with their position, and a summary of each file. Owned by the
 * command's thread.
 */
final class DumpReport {
    /** Further problems of the same file are counted, but not printed. */
    private static final int MAX_PROBLEMS_PER_FILE = 20;

    private final Terminal terminal;
    private final boolean isJson;
    private final boolean showsEntries;
    private final List<FileSummary> summaries = new ArrayList<>();
    private String file = "";
    private FileKind kind = FileKind.OTHER;
    private long entries;
    private long records;
    private long problems;
    private @Nullable Long first;
    private @Nullable Long last;

    /**
     * The summary of a file. {@code -o json} prints exactly these fields. The offsets are null if the file contains
     * none.
     */
    record FileSummary(
            String file,
            String kind,
            long bytes,
            long entries,
            long records,
            @Nullable Long firstOffset,
            @Nullable Long lastOffset,
            long problems) {}

    /**
     * Creates a report.
     *
     * @param showsEntries whether to print all entries, and not only the summaries
     */
    DumpReport(Terminal terminal, boolean isJson, boolean showsEntries) {
        this.terminal = terminal;
        this.isJson = isJson;
        this.showsEntries = showsEntries;
    }

    void begin(String newFile, FileKind newKind) {
        file = newFile;
        kind = newKind;
        entries = 0;
        records = 0;
        problems = 0;
        first = null;
        last = null;
        if (showsEntries && !isJson) {
            terminal.out()
                    .println((summaries.isEmpty() ? "" : System.lineSeparator()) + file + " (" + kind.word() + ")");
        }
    }

    void end(long bytes) {
        summaries.add(new FileSummary(file, kind.word(), bytes, entries, records, first, last, problems));
    }

    List<FileSummary> summaries() {
        return summaries;
    }

    void includeOffsets(long firstOffset, long lastOffset) {
        first = first == null ? firstOffset : Math.min(first, firstOffset);
        last = last == null ? lastOffset : Math.max(last, lastOffset);
    }

    void countRecords(long count) {
        records += count;
    }

    /** Adds an entry of the file. The fields are printed in the order of the map. */
    void entry(Map<String, ?> fields) {
        entries++;
        if (showsEntries) {
            print(fields, "");
        }
    }

    /** Prints a part of an entry, such as a record of a batch. */
    void detail(Map<String, ?> fields) {
        print(fields, "  ");
    }

    /** Reports a problem at a position in the file. */
    void problem(long position, String what) {
        problems++;
        if (problems > MAX_PROBLEMS_PER_FILE) {
            return;
        }
        if (isJson) {
            var line = new LinkedHashMap<String, Object>();
            line.put("type", "problem");
            line.put("position", position);
            line.put("problem", what);
            json(line);
        } else {
            terminal.out().println("PROBLEM " + file + " at byte " + position + ": " + what);
        }
    }

    private void print(Map<String, ?> fields, String indent) {
        if (isJson) {
            json(fields);
            return;
        }
        var text = new StringBuilder(indent);
        fields.forEach((name, value) -> {
            if (name.equals("type")) {
                text.append(value);
            } else if (value != null) {
                text.append(' ').append(name).append('=').append(value);
            }
        });
        terminal.out().println(text);
    }

    private void json(Map<String, ?> fields) {
        var line = new LinkedHashMap<String, Object>();
        line.put("file", file);
        line.putAll(fields);
        terminal.out().println(Json.line(line));
    }
}
