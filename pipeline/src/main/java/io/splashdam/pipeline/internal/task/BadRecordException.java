package io.splashdam.pipeline.internal.task;

import io.splashdam.streams.engine.operator.FailedRecord;

/**
 * Thrown for a record that cannot be processed when {@code errors.tolerance} is {@code none}. The message names the
 * record, the reason and the remedy.
 */
final class BadRecordException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final transient FailedRecord record;

    BadRecordException(FailedRecord record, String message) {
        super(message);
        this.record = record;
    }
}
