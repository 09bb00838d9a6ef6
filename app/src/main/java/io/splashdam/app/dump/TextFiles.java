package io.splashdam.app.dump;

import io.splashdam.broker.record.CheckedText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Reads Kafka's text files. A checkpoint consists of its version, the number of entries, and one line for each entry.
 * {@code partition.metadata} contains the topic id of a directory.
 */
final class TextFiles {
    private final DumpReport dumpReport;

    TextFiles(DumpReport dumpReport) {
        this.dumpReport = dumpReport;
    }

    void checkpoint(List<String> file) {
        List<String> lines = withoutChecksum(file);
        if (lines.size() < 2
                || !lines.get(0).strip().equals("0")
                || !lines.get(1).strip().matches("\\d{1,9}")) {
            dumpReport.problem(
                    0, "not a checkpoint of version 0: the first two lines must be 0 and the number of entries");
            return;
        }
        int count = Integer.parseInt(lines.get(1).strip());
        List<String> entries = lines.subList(2, lines.size()).stream()
                .filter(line -> !line.isBlank())
                .toList();
        if (entries.size() != count) {
            dumpReport.problem(0, "expected " + count + " entries, but the file has " + entries.size());
        }
        for (String entry : entries) {
            var fields = new LinkedHashMap<String, Object>();
            String[] words = entry.strip().split("\\s+");
            fields.put("type", "entry");
            if (words.length == 2 && words[0].matches("-?\\d{1,9}") && words[1].matches("\\d{1,18}")) {
                fields.put("leader_epoch", Integer.parseInt(words[0]));
                fields.put("start_offset", Long.parseLong(words[1]));
            } else if (words.length == 3 && words[1].matches("\\d{1,9}") && words[2].matches("\\d{1,18}")) {
                fields.put("topic", words[0]);
                fields.put("partition", Integer.parseInt(words[1]));
                fields.put("offset", Long.parseLong(words[2]));
            } else {
                dumpReport.problem(0, "invalid entry '" + entry + "'");
                continue;
            }
            dumpReport.entry(fields);
        }
    }

    /** Splashdam adds a last line with a checksum. */
    private List<String> withoutChecksum(List<String> lines) {
        if (lines.isEmpty() || !lines.getLast().startsWith(CheckedText.KEY)) {
            return lines;
        }
        if (CheckedText.decode(StandardCharsets.UTF_8.encode(String.join("\n", lines) + '\n')) == null) {
            dumpReport.problem(0, "the checksum does not match");
        }
        return lines.subList(0, lines.size() - 1);
    }

    void partitionMetadata(List<String> lines) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("type", "entry");
        for (String line : lines) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(
                        line.substring(0, colon).strip(),
                        line.substring(colon + 1).strip());
            }
        }
        dumpReport.entry(fields);
        if (!fields.containsKey("topic_id")) {
            dumpReport.problem(0, "no topic_id");
        }
    }
}
