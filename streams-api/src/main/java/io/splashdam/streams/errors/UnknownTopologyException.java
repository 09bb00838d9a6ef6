package io.splashdam.streams.errors;

import org.jspecify.annotations.Nullable;

/** Reports that a named topology does not exist. It is never thrown, because named topologies are not supported. */
public class UnknownTopologyException extends StreamsException {
    private static final long serialVersionUID = 1L;
    private static final String REASON = "; there is no topology ";

    /** Creates an exception with a message and the name of the topology. */
    public UnknownTopologyException(String message, String namedTopology) {
        super(message + REASON + namedTopology);
    }

    /** Creates an exception with a message, a cause and the name of the topology. */
    public UnknownTopologyException(String message, @Nullable Throwable cause, String namedTopology) {
        super(message + REASON + namedTopology, cause);
    }
}
