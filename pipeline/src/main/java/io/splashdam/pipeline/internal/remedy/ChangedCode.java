package io.splashdam.pipeline.internal.remedy;

import io.splashdam.pipeline.PipelineException;
import org.jspecify.annotations.Nullable;

/**
 * Warns that a recalculation would also apply changed code. Connectors advise one without knowing that. Immutable.
 *
 * @param note continues a sentence; empty if all results come from the present code
 */
public record ChangedCode(String note) {
    public static final ChangedCode NONE = new ChangedCode("");

    /** Returns true if a failure or one of its causes is a {@link QuestionException}. */
    public static boolean concerns(@Nullable Throwable failure) {
        return failure != null && (failure instanceof QuestionException || concerns(failure.getCause()));
    }

    /** Returns a message that advises a recalculation, with the note at its end. */
    public String addTo(String message) {
        return note.isEmpty() ? message : message.replaceFirst("\\.$", "") + note;
    }

    /** Does the same for a failure. */
    public PipelineException addTo(PipelineException advice) {
        return note.isEmpty()
                ? advice
                : new PipelineException(advice.reason(), addTo(String.valueOf(advice.getMessage())), advice.getCause());
    }
}
