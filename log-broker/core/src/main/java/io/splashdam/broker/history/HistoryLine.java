package io.splashdam.broker.history;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A change as one broker has logged it. Immutable. The format is {@code TIME NODE OFFSET KIND SUBJECT IDENTITY DETAILS}.
 *
 * @param time by the clock of that broker
 * @param metadataOffset the offset in the metadata log up to which the broker had applied changes
 */
public record HistoryLine(Instant time, int node, long metadataOffset, StateChange change) {
    private static final Pattern FORMAT =
            Pattern.compile("(\\S+) (\\d+) (\\d+) (\\S+) ((?:\\S+-)?\\d{1,10}) (\\S+) ((?:[\\w.]+=[\\w,-]* ?)*)");

    /** Returns a function that formats lines, including the line break. Their common beginning is formatted only once. */
    static Function<StateChange, String> formatter(Instant time, int node, long metadataOffset) {
        String prefix = time.truncatedTo(ChronoUnit.MILLIS) + " " + node + " " + metadataOffset;
        return change ->
                String.join(" ", prefix, change.kind().text(), change.subject(), change.identity(), change.details())
                        + '\n';
    }

    /**
     * Parses the text of a file. Ignores an unfinished last line, which is being written or was cut off by a crash.
     *
     * @return an element for each line, which is empty if the line is damaged or of an unknown kind
     */
    public static List<Optional<HistoryLine>> parseAll(String text) {
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(HistoryLine::parse)
                .toList();
    }

    private static Optional<HistoryLine> parse(String line) {
        Matcher fields = FORMAT.matcher(line);
        if (!fields.matches()) {
            return Optional.empty();
        }
        try {
            return Stream.of(StateChange.Kind.values())
                    .filter(kind -> kind.text().equals(fields.group(4)))
                    .findAny()
                    .map(kind -> new HistoryLine(
                            Instant.parse(fields.group(1)),
                            Integer.parseInt(fields.group(2)),
                            Long.parseLong(fields.group(3)),
                            new StateChange(kind, fields.group(5), fields.group(6), fields.group(7))));
        } catch (DateTimeParseException | NumberFormatException damaged) {
            return Optional.empty();
        }
    }
}
