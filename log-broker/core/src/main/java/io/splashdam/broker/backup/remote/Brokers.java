package io.splashdam.broker.backup.remote;

import java.io.IOException;
import java.util.Set;

/** Connects a backup to the brokers. Used by one thread. */
public interface Brokers {
    /** Thrown for a failure that a new cut may overcome. */
    final class RetriableException extends IOException {
        private static final long serialVersionUID = 1L;

        /** Creates a failure with a text for the user. */
        public RetriableException(String message) {
            super(message);
        }
    }

    /** Looks up the ids of the brokers that are not fenced. */
    Set<Integer> online();

    /** Passes a request to {@link BackupSessions#handle} of a broker, and blocks until it has the result. */
    byte[] call(int broker, byte[] request) throws RetriableException;
}
