package io.splashdam.app;

import io.splashdam.server.api.config.LogLevels;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.simple.SimpleLogger;
import org.slf4j.simple.SimpleLoggerFactory;
import org.slf4j.simple.SimpleServiceProvider;

/** Adds {@link LogLevels} to slf4j-simple. It is public because SLF4J creates it by name. Thread-safe. */
public final class AdjustableLogging extends SimpleServiceProvider {
    private final Factory factory = new Factory();

    @Override
    public ILoggerFactory getLoggerFactory() {
        return factory;
    }

    private static final class Factory extends SimpleLoggerFactory implements LogLevels {
        private final Map<String, AdjustableLogger> loggers = new HashMap<>();
        private final Map<String, Level> levels = new HashMap<>();

        @Override
        protected synchronized Logger createLogger(String name) {
            var logger = new AdjustableLogger(name);
            logger.level = levelOf(name);
            loggers.put(name, logger);
            return logger;
        }

        @Override
        public synchronized Collection<String> names() {
            return List.copyOf(loggers.keySet());
        }

        @Override
        public synchronized void set(String name, @Nullable Level level) {
            levels.compute(name, (key, before) -> level);
            loggers.forEach((each, logger) -> logger.level = levelOf(each));
        }

        private @Nullable Level levelOf(String name) {
            for (int end = name.length(); end > 0; end = name.lastIndexOf('.', end - 1)) {
                Level level = levels.get(name.substring(0, end));
                if (level != null) {
                    return level;
                }
            }
            return levels.get(Logger.ROOT_LOGGER_NAME);
        }
    }

    @SuppressWarnings("serial")
    private static final class AdjustableLogger extends SimpleLogger {
        /** Null means the level of the start. */
        private volatile @Nullable Level level;

        AdjustableLogger(String name) {
            super(name);
        }

        @Override
        protected boolean isLevelEnabled(int wanted) {
            Level lowest = level;
            return lowest == null ? super.isLevelEnabled(wanted) : wanted >= lowest.toInt();
        }
    }
}
