package io.splashdam.app.records;

import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.Notation;
import io.splashdam.shell.OutputOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code consume} that select the output format. */
final class PrintOptions {
    @Option(names = "--print-key", description = "Print the key before the value.")
    private boolean printKey;

    @Option(names = "--print-timestamp", description = "Print the timestamp.")
    private boolean printTimestamp;

    @Option(names = "--print-partition", description = "Print the partition.")
    private boolean printPartition;

    @Option(names = "--print-offset", description = "Print the offset.")
    private boolean printOffset;

    @Option(names = "--print-headers", description = "Print the headers.")
    private boolean printHeaders;

    @Option(
            names = {"--property", "--formatter-property"},
            paramLabel = "KEY=VALUE",
            description = "Property of Kafka's console consumer: print.key, print.value, print.timestamp,"
                    + " print.partition, print.offset, print.headers, key.separator, line.separator, headers.separator,"
                    + " null.literal.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(
            names = {"-f", "--format"},
            paramLabel = "PATTERN",
            description =
                    "Pattern with kcat's tokens: %%t topic, %%p partition, %%o offset, %%T timestamp, %%k key, %%K key"
                            + " size, %%s value, %%S value size, %%R value size as 4 bytes, %%h headers, \\n"
                            + ", \\t, \\x1f.")
    private @Nullable String pattern;

    @Option(names = "-Z", description = "Print NULL for keys and values that are null.")
    private boolean printNull;

    @Option(
            names = "--key-window",
            paramLabel = "WINDOW",
            converter = KeyWindow.Converter.class,
            description = KeyWindow.HELP)
    private @Nullable KeyWindow keyWindow;

    PrintFormat format(OutputOptions output, RecordOptions records, Notation key, Notation values) {
        Notation keys = keyWindow == null ? key : keyWindow.around(key);
        if (output.isJson()) {
            return new JsonFormat(keys, values);
        }
        PrintFormat format = pattern == null ? lines(records) : PatternFormat.parse(pattern, nullText(""));
        return keys == ByteFormat.UTF8 && values == ByteFormat.UTF8
                ? format
                : new ConvertingFormat(keys, values, format);
    }

    private PrintFormat lines(RecordOptions records) {
        var all = new LinkedHashMap<>(properties);
        all.put("null.literal", nullText("null"));
        if (records.keySeparator != null) {
            all.put("key.separator", records.keySeparator);
        }
        either(all, "print.key", printKey || keyWindow != null || records.keySeparator != null);
        either(all, "print.timestamp", printTimestamp);
        either(all, "print.partition", printPartition);
        either(all, "print.offset", printOffset);
        either(all, "print.headers", printHeaders);
        return LineFormat.of(all);
    }

    private String nullText(String absent) {
        return printNull ? "NULL" : properties.getOrDefault("null.literal", absent);
    }

    private static void either(Map<String, String> all, String name, boolean flag) {
        all.put(name, String.valueOf(flag || Boolean.parseBoolean(all.get(name))));
    }
}
