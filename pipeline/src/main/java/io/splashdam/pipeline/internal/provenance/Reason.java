package io.splashdam.pipeline.internal.provenance;

/**
 * Holds one reason for which a recalculation would change the results of a part.
 *
 * @param text a sentence without a final period
 * @param loss the message with which each bounded run fails; empty if runs do not fail
 * @param since the time of the start from which a change applies; empty for other causes
 */
public record Reason(Cause cause, String text, String loss, String since) {

    public Reason(Cause cause, String text, String loss) {
        this(cause, text, loss, "");
    }

    public Reason(Cause cause, String text) {
        this(cause, text, "");
    }
}
