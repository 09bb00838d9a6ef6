package io.splashdam.pipeline.internal.pause;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.operator.FailedRecord;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes a record that has stopped a run, and names the two ways to continue. Immutable.
 *
 * @param topic the topic that contains the record, or empty
 * @param place the words of the error that say where the record is, such as {@code orders.csv line 17}
 */
public record RecordFailure(Kind kind, String topic, String place, String error) {
    private static final Pattern LINE = Pattern.compile(".+ (line|row) \\d+");
    private static final Pattern CSV_LINE = Pattern.compile("(?i).+\\.[ct]sv\\b.*");
    private static final Pattern WORD_FOR_NUMBER = Pattern.compile("\"[^\"\\d]*\" is not a valid ");
    private static final String FROM = ", from ";

    /** Specifies what has failed. */
    public enum Kind {
        /** A serde of an application cannot read the record. */
        SERDE,
        /** A function of an application has thrown an exception. */
        FUNCTION,
        /** A source or a sink has rejected the record. */
        CONNECTOR
    }

    /** Takes the place from the error, because {@code --skip} searches the error. */
    static RecordFailure of(SupervisedPart part, FailedRecord record, String error, boolean isUnreadable) {
        boolean isConnector = part instanceof SupervisedPart.Connector;
        String position = error.split(isConnector ? ": " : ", operator ", 2)[0];
        int from = position.indexOf(FROM);
        String place = from < 0 ? position : position.substring(from + FROM.length());
        Kind inApplication = isUnreadable ? Kind.SERDE : Kind.FUNCTION;
        return new RecordFailure(isConnector ? Kind.CONNECTOR : inApplication, record.topic(), place, error);
    }

    /** Returns a sentence for the command line, without a final period. */
    public String remedies(PartGraph parts) {
        // A place without a number, such as "In a punctuation", is the same for several records.
        String records = place.chars().anyMatch(Character::isDigit) ? "this record" : "such records";
        return correction(parts) + ", or skip " + records + " with --skip '" + place.replace("'", "'\\''") + "'";
    }

    private String correction(PartGraph parts) {
        return switch (kind) {
            case FUNCTION -> "Correct the code";
            case CONNECTOR -> "Remove the cause";
            case SERDE -> "Correct " + correctionOfFile(parts).orElse("the class or serde in Consumed");
        };
    }

    /** Returns the words that follow "correct", if the record is a line of a file that an application cannot read. */
    Optional<String> correctionOfFile(PartGraph parts) {
        List<String> sources = parts.writersOf(topic).stream()
                .filter(Part::isSource)
                .map(Part::id)
                .toList();
        if (kind != Kind.SERDE || sources.isEmpty() || !LINE.matcher(place).matches()) {
            return Optional.empty();
        }
        return Optional.of("the file or its format" + nullTexts() + " and use "
                + PipelineRemedies.reread(sources.size() == 1 ? sources.getFirst() : "SOURCE"));
    }

    private String nullTexts() {
        boolean mayBeNull = CSV_LINE.matcher(place).matches()
                && WORD_FOR_NUMBER.matcher(error).find();
        return mayBeNull ? " (" + PipelineRemedies.NULL_TEXTS + ")" : "";
    }
}
