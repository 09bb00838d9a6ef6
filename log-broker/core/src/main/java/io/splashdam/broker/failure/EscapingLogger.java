package io.splashdam.broker.failure;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.CallerBoundaryAware;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs each message as one {@link Printable} line, with any back end of SLF4J. It is the logger of all classes whose messages can
 * contain records or file names. Thread-safe.
 */
@SuppressWarnings("serial")
public final class EscapingLogger extends LegacyAbstractLogger {
    private static final int MAX_CAUSES = 20;

    private final Logger target;

    private EscapingLogger(Logger target) {
        this.target = target;
        this.name = target.getName();
    }

    /** Returns the logger of a class. */
    public static Logger of(Class<?> type) {
        return of(type.getName());
    }

    /** Returns the logger with a name. */
    public static Logger of(String name) {
        return new EscapingLogger(LoggerFactory.getLogger(name));
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String format,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        LoggingEventBuilder event = target.atLevel(level);
        if (event instanceof CallerBoundaryAware located) {
            located.setCallerBoundary(getFullyQualifiedCallerName());
        }
        event.setCause(failure == null ? null : printable(failure))
                .log(Printable.line(String.valueOf(MessageFormatter.basicArrayFormat(format, arguments))));
    }

    /** Returns the failure itself, unless its stack trace would print a control character of a message. */
    private static Throwable printable(Throwable failure) {
        boolean isPrintable = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(Throwable::toString)
                .allMatch(text -> Printable.line(text).equals(text));
        return isPrintable ? failure : new Escaped(failure, MAX_CAUSES);
    }

    /** Prints the class, the escaped message and the stack of another exception. */
    @SuppressWarnings("OverrideThrowableToString")
    private static final class Escaped extends Exception {
        Escaped(Throwable original, int causes) {
            super(
                    Printable.line(original.toString()),
                    original.getCause() == null || causes == 0 ? null : new Escaped(original.getCause(), causes - 1));
            setStackTrace(original.getStackTrace());
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return AbstractLogger.class.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return target.isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isInfoEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return target.isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return target.isErrorEnabled();
    }
}
