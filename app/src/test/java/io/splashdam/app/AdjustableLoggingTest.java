package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.server.api.config.LogLevels;
import org.junit.jupiter.api.Test;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.event.Level;

class AdjustableLoggingTest {
    private final ILoggerFactory factory = new AdjustableLogging().getLoggerFactory();
    private final LogLevels levels = (LogLevels) factory;

    @Test
    void theNearestLevelAppliesToOldAndNewLoggers() {
        Logger old = factory.getLogger("a.b.Old");

        levels.set("a", Level.DEBUG);
        levels.set("a.c", Level.ERROR);

        assertThat(old.isDebugEnabled()).isTrue();
        assertThat(factory.getLogger("a.b.New").isDebugEnabled()).isTrue();
        assertThat(factory.getLogger("a.c.New").isWarnEnabled()).isFalse();
        assertThat(factory.getLogger("ab.New").isDebugEnabled()).isFalse();
    }

    @Test
    void aRemovedLevelRestoresThatOfTheStart() {
        Logger logger = factory.getLogger("a.b.Old");
        levels.set(Logger.ROOT_LOGGER_NAME, Level.TRACE);
        assertThat(logger.isTraceEnabled()).isTrue();

        levels.set(Logger.ROOT_LOGGER_NAME, null);

        assertThat(logger.isDebugEnabled()).isFalse();
    }
}
