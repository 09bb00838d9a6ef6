package io.splashdam.kraft.raft;

import org.apache.kafka.common.utils.internals.LogContext;
import org.slf4j.Logger;
import org.slf4j.helpers.SubstituteLogger;

/** Creates loggers for Kafka's classes, which warn of each election and of the stop of the last controller. Thread-safe. */
public final class NodeLogContext extends LogContext {
    public NodeLogContext(int nodeId) {
        super("[node " + nodeId + "] ");
    }

    @Override
    public Logger logger(Class<?> owner) {
        var logger = new SubstituteLogger(owner.getName(), null, true) {
            @Override
            public void warn(String message) {
                if (message.startsWith("Performing controller activation")) {
                    info(message);
                } else {
                    super.warn(message);
                }
            }

            @Override
            public void warn(String format, Object argument) {
                // RaftNode gives no time if no other controller can take over.
                if (format.startsWith("Graceful shutdown timed out") && argument.equals(0L)) {
                    info(format, argument);
                } else {
                    super.warn(format, argument);
                }
            }
        };
        logger.setDelegate(super.logger(owner));
        return logger;
    }
}
