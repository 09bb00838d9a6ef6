package io.splashdam.server.api.config;

import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Changes the levels of loggers while the process runs (KIP-412), for which SLF4J has no means. The broker uses this if
 * the {@link org.slf4j.ILoggerFactory} implements it. Thread-safe.
 */
public interface LogLevels {
    /** Returns the names of the loggers that exist. */
    Collection<String> names();

    /**
     * Sets the level of a logger, and of those below it for which no level was set.
     *
     * @param name of a class or a package, or {@link org.slf4j.Logger#ROOT_LOGGER_NAME}
     * @param level null removes the level that was set before
     */
    void set(String name, @Nullable Level level);
}
