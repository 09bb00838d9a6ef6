package io.splashdam.perf;

import static io.splashdam.perf.LoadOptions.require;

import io.splashdam.perf.load.RecordContents;
import io.splashdam.perf.load.RecordKeys;
import io.splashdam.perf.load.RecordValues;
import io.splashdam.shell.CommandFailure;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that determine the keys and values of a load. */
final class RecordOptions {
    private static final Pattern SIZES = Pattern.compile("(\\d{1,9})(?:-(\\d{1,9}))?");
    private static final String DEFAULT_SIZE = "100";
    private static final long DEFAULT_KEY_COUNT = 100_000;

    @Option(
            names = "--record-size",
            paramLabel = "BYTES|MIN-MAX",
            description = "Size of each value, or a range of equally frequent sizes (default: 100).")
    private @Nullable String sizes;

    @Option(
            names = "--payload-file",
            paramLabel = "FILE",
            description = "Send the lines of this file as values, in turn. The first 64 MiB are used.")
    private @Nullable Path payloadFile;

    @Option(
            names = "--keys",
            paramLabel = "none|uniform|zipf",
            description = "Distribution of the keys (default: ${DEFAULT-VALUE}).")
    private String distribution = "none";

    @Option(names = "--key-count", paramLabel = "COUNT", description = "Number of different keys (default: 100000).")
    private @Nullable Long keyCount;

    @Option(
            names = "--zipf-exponent",
            paramLabel = "S",
            description = "The key with rank k has a frequency of 1/k^S (default: 1).")
    private @Nullable Double exponent;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for keys and values (default: ${DEFAULT-VALUE}).")
    private long seed = 42;

    boolean hasKeys() {
        return !distribution.equals("none");
    }

    boolean hasOneSize() {
        return payloadFile == null && (sizes == null || !sizes.contains("-"));
    }

    /** Checks the options, and generates or reads the values. */
    RecordContents contents() {
        return new RecordContents(keys(), payloadFile == null ? generated() : read(payloadFile));
    }

    private RecordKeys keys() {
        require(distribution.matches("none|uniform|zipf"), "--keys " + distribution, "none, uniform or zipf");
        require(keyCount == null || hasKeys(), "--key-count", "to be used with --keys uniform or zipf");
        require(exponent == null || distribution.equals("zipf"), "--zipf-exponent", "to be used with --keys zipf");
        long count = keyCount == null ? DEFAULT_KEY_COUNT : keyCount;
        double s = exponent == null ? 1 : exponent;
        require(count > 0, "--key-count " + count, "at least 1");
        require(s > 0 && s <= 10, "--zipf-exponent " + s, "more than 0 and at most 10");
        return switch (distribution) {
            case "uniform" -> RecordKeys.uniform(count, seed);
            case "zipf" -> RecordKeys.zipf(count, s, seed);
            default -> RecordKeys.NONE;
        };
    }

    private RecordValues generated() {
        Matcher range = SIZES.matcher(sizes == null ? DEFAULT_SIZE : sizes);
        String given = "--record-size " + sizes;
        require(range.matches(), given, "a number of bytes, or a range such as 100-1000");
        int min = Integer.parseInt(range.group(1));
        int max = range.group(2) == null ? min : Integer.parseInt(range.group(2));
        require(min <= max, given, "the smaller size first");
        require(max <= RecordValues.MAX_BYTES, given, "at most " + RecordValues.MAX_BYTES);
        return RecordValues.ofSizes(min, max, new SplittableRandom(seed));
    }

    private RecordValues read(Path file) {
        require(sizes == null, "--record-size", "to be used without --payload-file");
        try {
            return RecordValues.ofLines(file);
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException ? "it does not exist" : e.getMessage();
            throw CommandFailure.usage(
                    "cannot use --payload-file " + file + ": " + reason, "expected a file with one value in each line");
        }
    }
}
