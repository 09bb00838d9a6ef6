package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class QuietNodeIT {
    @Test
    void controllerStartsAndStopsWithoutAWarning(@TempDir Path directory) throws Exception {
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        var loggers = Stream.of("org.apache.kafka", "io.splashdam.shaded")
                .map(name -> (Logger) LoggerFactory.getLogger(name))
                .toList();
        loggers.forEach(each -> each.setLevel(Level.WARN));
        loggers.forEach(each -> each.addAppender(logged));
        try (var cluster = new LocalCluster(directory, 1, Map.of())) {
            cluster.start(1);
        } finally {
            loggers.forEach(each -> each.setLevel(Level.ERROR));
            loggers.forEach(each -> each.detachAppender(logged));
        }

        assertThat(logged.list)
                .filteredOn(event -> event.getLoggerName().matches(".*\\.(raft|controller)\\..*"))
                .isEmpty();
    }
}
