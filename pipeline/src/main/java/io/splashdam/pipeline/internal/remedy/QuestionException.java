package io.splashdam.pipeline.internal.remedy;

import java.io.IOException;

/**
 * Signals that a connector's input or target no longer fits the results, so that the user has to decide whether to calculate them again.
 * The message names the answers, which require a stopped pipeline.
 */
public final class QuestionException extends IOException {
    private static final long serialVersionUID = 1L;

    public QuestionException(String message) {
        super(message);
    }
}
