package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.remedy.Remedy;

/**
 * Holds a line of the refusal of a changed topology: a remedy, or one of its effects. Immutable.
 *
 * @param text a sentence, or its beginning if the advice has a setting
 * @param key the setting that the user has to change; or empty
 * @param value the new value; empty if the setting has to be removed
 */
public record Advice(String text, String key, String value) {
    Advice(String sentence) {
        this(sentence, "", "");
    }

    /** Returns the line for an application that has its own properties. */
    String forApplication() {
        return line("", "set " + key + "=" + value);
    }

    /** Returns the line for an application of a pipeline, whose settings begin with {@code prefix}. */
    String forPipeline(String prefix) {
        Remedy place = new Remedy("the pipeline's file", "the arguments", "the pipeline's builder");
        return line(prefix, "add " + Remedy.setting(prefix + key, value) + " to " + place + ".");
    }

    private String line(String prefix, String assignment) {
        if (key.isEmpty()) {
            return text;
        }
        return text + " " + (value.isEmpty() ? "remove " + prefix + key + "." : assignment);
    }
}
