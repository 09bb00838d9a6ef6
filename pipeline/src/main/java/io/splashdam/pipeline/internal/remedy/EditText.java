package io.splashdam.pipeline.internal.remedy;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Separates an edit that a source has found from the hints that follow it. Only a question shows the hints. Pure. */
public final class EditText {
    /** Precedes each hint. */
    public static final String HINT = ". Hint: ";

    private EditText() {}

    public static String finding(String edit) {
        return partsOf(edit).findFirst().orElse("");
    }

    /** Returns each hint once, to be appended to a sentence that has no final period. */
    public static String hints(List<String> edits) {
        return edits.stream()
                .flatMap(edit -> partsOf(edit).skip(1))
                .distinct()
                .map(hint -> ". " + hint)
                .collect(Collectors.joining());
    }

    private static Stream<String> partsOf(String edit) {
        return Stream.of(edit.split(Pattern.quote(HINT), -1));
    }
}
