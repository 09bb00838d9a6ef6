package io.splashdam.app.records;

import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code produce} and {@code consume} share. */
final class RecordOptions {
    @Option(
            names = {"--topic", "-t"},
            paramLabel = "NAME",
            description = "Name of the topic.")
    @Nullable
    String topic;

    @Option(
            names = {"--partition", "-p"},
            paramLabel = "NUMBER",
            description = "Use only this partition (default: all; produce chooses them by key).")
    @Nullable
    Integer partition;

    @Option(
            names = {"--key-separator", "-K"},
            paramLabel = "TEXT",
            description = "Text between key and value in each line; may contain \\t and \\x1f.")
    @Nullable
    String keySeparator;

    @Option(
            names = {"--key-format", "--key-deserializer", "--key-serializer"},
            paramLabel = "NOTATION",
            converter = ByteFormat.Converter.class,
            description = "Format of keys: " + ByteFormat.NAMES + " (default: utf8, which does not change bytes).")
    ByteFormat keyFormat = ByteFormat.UTF8;

    @Option(
            names = {"--value-format", "--value-deserializer", "--value-serializer"},
            paramLabel = "NOTATION",
            converter = ByteFormat.Converter.class,
            description = "Format of values.")
    ByteFormat valueFormat = ByteFormat.UTF8;

    void validate() {
        if (partition != null && partition < 0) {
            throw CommandFailure.usage("--partition " + partition + " is negative", "partitions are numbered from 0");
        }
        if (keySeparator != null && keySeparator.isEmpty()) {
            throw CommandFailure.usage("the key separator is empty", "specify at least one character");
        }
    }
}
