package io.splashdam.server.api;

import io.splashdam.broker.config.ConfigDescription;
import io.splashdam.broker.config.ConfigDescription.Synonym;
import io.splashdam.broker.config.ConfigSource;
import io.splashdam.broker.config.ConfigType;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The levels of the broker's loggers, as DescribeConfigs returns them (KIP-412). They are read-only, because SLF4J has
 * no means to change them: that depends on the logging back end of the application.
 */
final class Loggers {
    static final String NOT_CHANGEABLE =
            "The broker cannot change log levels. Set SPLASHDAM_LOG or change the configuration of the logging"
                    + " back end, and restart the broker.";

    private static final List<String> NAMES = List.of(
            Logger.ROOT_LOGGER_NAME,
            "io.splashdam.server.api",
            "io.splashdam.broker",
            "io.splashdam.broker.controller",
            "io.splashdam.broker.coordinator",
            "io.splashdam.broker.log",
            "io.splashdam.server.net",
            "io.splashdam.broker.ring",
            "io.splashdam.server");

    private Loggers() {}

    static List<ConfigDescription> describe() {
        List<ConfigDescription> descriptions = new ArrayList<>();
        for (String name : NAMES) {
            String level = level(LoggerFactory.getLogger(name));
            ConfigSource source = ConfigSource.DYNAMIC_BROKER_LOGGER;
            descriptions.add(new ConfigDescription(
                    name,
                    level,
                    source,
                    ConfigType.STRING,
                    true,
                    false,
                    List.of(new Synonym(name, level, source)),
                    "The lowest level that this logger writes."));
        }
        return descriptions;
    }

    private static String level(Logger logger) {
        return logger.isTraceEnabled()
                ? "TRACE"
                : logger.isDebugEnabled()
                        ? "DEBUG"
                        : logger.isInfoEnabled()
                                ? "INFO"
                                : logger.isWarnEnabled() ? "WARN" : logger.isErrorEnabled() ? "ERROR" : "OFF";
    }
}
