package io.splashdam.pipeline.provenance;

/**
 * Holds one reason for which the results of a part differ from those of a fresh run.
 *
 * @param text a sentence without a final period
 * @param loss the message with which each run to the end fails; empty if runs do not fail
 */
public record Reason(Cause cause, String text, String loss) {
    public Reason(Cause cause, String text) {
        this(cause, text, "");
    }
}
