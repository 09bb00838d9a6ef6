package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.PipelineException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Reports the failures of the connectors of a runner, and keeps the last one of each connector. Thread-safe. */
public final class ConnectorFailures {
    private static final Logger log = EscapingLogger.of(ConnectorFailures.class);

    private final Map<String, Throwable> byName = new ConcurrentHashMap<>();
    private volatile boolean areReportedByCaller;
    private volatile ConnectorSupervisor supervisor = ConnectorSupervisor.NONE;
    private volatile Consumer<String> missedListener = name -> {};

    /** Sets a listener that gets the name of a connector whose unread input has been deleted, before the connector continues. */
    public void setMissedListener(Consumer<String> listener) {
        missedListener = listener;
    }

    void onMissed(String name) {
        missedListener.accept(name);
    }

    public void setSupervisor(ConnectorSupervisor next) {
        supervisor = next;
    }

    ConnectorSupervisor supervisor() {
        return supervisor;
    }

    /** Declares that the caller reports a failed connector, so that the log need not repeat the cause. */
    public void leaveToCaller() {
        areReportedByCaller = true;
    }

    /** Returns the last failure of a connector, or null. */
    public @Nullable Throwable of(String name) {
        return byName.get(name);
    }

    /** Returns the last failure of each connector that has failed, by name. */
    public Map<String, Throwable> all() {
        return Map.copyOf(byName);
    }

    void add(String name, String error, Throwable failure) {
        byName.put(name, failure);
        if (areReportedByCaller) {
            log.debug("Connector {} has failed", name, failure);
        } else if (failure instanceof IOException
                || failure instanceof PipelineException
                || failure instanceof BadRecordException) {
            log.error("Connector {} has failed: {}", name, error);
        } else {
            log.error("Connector {} has failed: {}", name, error, failure);
        }
    }
}
