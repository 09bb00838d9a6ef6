package io.splashdam.broker.simulation.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.splashdam.broker.supervision.RepeatLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Collects the errors that the simulated brokers log, because they catch unexpected exceptions. Silences all other output. */
final class LoggedErrors extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private static final ThreadLocal<@Nullable String> FIRST = new ThreadLocal<>();

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.splashdam");
    private final @Nullable Level levelBefore = logger.getLevel();

    /** Kafka's classes also log failed requests as errors. */
    private final Logger kafka = (Logger) LoggerFactory.getLogger("org.apache.kafka");

    private final @Nullable Level kafkaLevelBefore = kafka.getLevel();

    LoggedErrors() {
        boolean isTracing = Boolean.getBoolean("simulation.trace");
        FIRST.remove();
        start();
        logger.addAppender(this);
        logger.setAdditive(isTracing);
        logger.setLevel(isTracing ? Level.INFO : Level.ERROR);
        kafka.setLevel(isTracing ? Level.INFO : Level.OFF);
        // An error of an earlier run must not hide the same one in this run.
        RepeatLog.flush();
    }

    /** Returns the first error of this thread since the last call, or null. */
    static @Nullable String take() {
        String error = FIRST.get();
        FIRST.set(null);
        return error;
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getLevel().equals(Level.ERROR) && FIRST.get() == null) {
            FIRST.set(event.getFormattedMessage() + "\n" + ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    }

    @Override
    public void close() {
        logger.detachAppender(this);
        logger.setAdditive(true);
        logger.setLevel(levelBefore);
        kafka.setLevel(kafkaLevelBefore);
    }
}
