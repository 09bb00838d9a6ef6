package io.splashdam.streams.engine.operator;

import io.splashdam.state.StateException;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.UnreadableState;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a task continues after an operator has thrown an exception. The operator then skips the record.
 *
 * <p>Owned by the task's thread.
 */
public interface OperatorFailureHandler {
    /**
     * Handles an exception that an operator threw for a row. Returns normally if the row is to be skipped.
     *
     * @throws OperatorFailure if the application is to stop
     */
    void handleFailure(String operator, Row in, Exception cause);

    /**
     * Handles an exception that a punctuation threw. Returns normally if the task is to continue.
     *
     * @throws OperatorFailure if the application is to stop
     */
    void handlePunctuationFailure(String operator, Exception cause);

    /**
     * Returns true if the exception is caused by the topology or a store, and not by the record. Examples are an object
     * that its serde cannot write, a function that expects another type, a failed store, or a {@link SerdeOutage}. Such an exception always
     * stops the application.
     */
    static boolean isFatal(Exception cause) {
        return cause instanceof ClassCastException
                || cause instanceof SerdeMismatch
                || cause instanceof UnreadableRecord
                || isOfEnvironment(cause);
    }

    /** Returns true if a store or a schema registry has caused the exception, so that not even a user may skip the record. */
    static boolean isOfEnvironment(Exception cause) {
        return cause instanceof UnreadableState || cause instanceof StateException || SerdeOutage.in(cause) != null;
    }

    /** Passes an operator's exception to the handler, or stops the application if there is none. */
    static void handle(@Nullable OperatorFailureHandler handler, String operator, Row in, Exception cause) {
        if (handler == null) {
            throw OperatorFailure.ofRow(operator, in, cause);
        }
        handler.handleFailure(operator, in, cause);
    }

    /** Runs a punctuation. Its exceptions go to the handler, or stop the application if there is none. */
    static void run(@Nullable OperatorFailureHandler operatorFailureHandler, String operator, Runnable punctuation) {
        try {
            punctuation.run();
        } catch (OperatorFailure e) {
            throw e;
        } catch (Exception e) {
            if (operatorFailureHandler == null) {
                throw new OperatorFailure(operator, null, e);
            }
            operatorFailureHandler.handlePunctuationFailure(operator, e);
        }
    }
}
