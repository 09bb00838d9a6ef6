package io.splashdam.pipeline.internal.remedy;

import io.splashdam.streams.engine.remedy.Remedy;

/**
 * Warns that a recalculation would also apply changed code. Connectors and applications advise one without knowing that. Immutable.
 *
 * @param note continues a sentence; empty if all results come from the present code
 */
public record ChangedCode(String note) {
    public static final ChangedCode NONE = new ChangedCode("");

    /** Returns a message with the note at its end if it names a {@link Remedy} that recalculates, and else as it is. */
    public String addTo(String message) {
        boolean isAdvised = Remedy.RECALCULATE.isNamedIn(message)
                || PipelineRemedies.recalculate(true).isNamedIn(message);
        return isAdvised && !message.contains(note) ? message.replaceFirst("\\.$", "") + note : message;
    }
}
