package io.splashdam.server.api.config;

import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigDescription.Synonym;
import io.splashdam.broker.config.setting.ConfigSource;
import io.splashdam.broker.config.setting.ConfigType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Describes and changes the levels of the broker's loggers (KIP-412). A change lasts until the process ends. */
final class Loggers {
    private static final String ROOT = "root";

    private static final List<String> NAMES = List.of(
            ROOT,
            "io.splashdam",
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
        for (String name : names()) {
            String level = level(LoggerFactory.getLogger(inSlf4j(name)));
            ConfigSource source = ConfigSource.DYNAMIC_BROKER_LOGGER;
            descriptions.add(new ConfigDescription(
                    name,
                    level,
                    source,
                    ConfigType.STRING,
                    !(LoggerFactory.getILoggerFactory() instanceof LogLevels),
                    false,
                    List.of(new Synonym(name, level, source)),
                    "The lowest level that this logger writes."));
        }
        return descriptions;
    }

    /** Applies all changes, or none. Returns the problem, or null if there is none. */
    static @Nullable String alter(List<ConfigChange> changes, boolean validateOnly) {
        if (!(LoggerFactory.getILoggerFactory() instanceof LogLevels levels)) {
            return "The broker runs inside a program, whose logging back end controls the levels. Change them there.";
        }
        Set<String> names = names();
        Map<String, @Nullable Level> wanted = new LinkedHashMap<>();
        for (ConfigChange change : changes) {
            String name = change.name();
            if (names.stream().noneMatch(each -> each.equals(name) || each.startsWith(name + "."))) {
                return "There is no logger '" + name + "'. Describe the loggers of the broker to see their names.";
            }
            Level level = parse(change);
            if (level == null && change.op() != ConfigChange.Op.DELETE) {
                return name + "=" + change.value() + ": set TRACE, DEBUG, INFO, WARN or ERROR, or delete the level.";
            }
            wanted.put(inSlf4j(name), level);
        }
        if (!validateOnly) {
            wanted.forEach(levels::set);
        }
        return null;
    }

    private static @Nullable Level parse(ConfigChange change) {
        // Kafka has the level FATAL, and SLF4J does not.
        String name = "FATAL".equalsIgnoreCase(change.value()) ? "ERROR" : change.value();
        return Arrays.stream(Level.values())
                .filter(level ->
                        change.op() == ConfigChange.Op.SET && level.name().equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
    }

    private static Set<String> names() {
        Set<String> names = new TreeSet<>(NAMES);
        if (LoggerFactory.getILoggerFactory() instanceof LogLevels levels) {
            names.addAll(levels.names());
            names.remove(Logger.ROOT_LOGGER_NAME);
        }
        return names;
    }

    private static String inSlf4j(String name) {
        return name.equals(ROOT) ? Logger.ROOT_LOGGER_NAME : name;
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
