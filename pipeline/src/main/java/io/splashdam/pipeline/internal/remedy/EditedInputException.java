package io.splashdam.pipeline.internal.remedy;

import java.io.IOException;

/** Signals that input which a source has read was edited. The message names the remedies, which require a stopped pipeline. */
public final class EditedInputException extends IOException {
    private static final long serialVersionUID = 1L;

    public EditedInputException(String message) {
        super(message);
    }
}
