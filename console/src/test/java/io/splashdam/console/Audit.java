package io.splashdam.console;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Captures the audit log. */
public final class Audit {
    private Audit() {}

    /** Returns the lines about requests to the console that an action causes, without their address. */
    public static List<String> of(Runnable action) {
        Logger audit = (Logger) LoggerFactory.getLogger("io.splashdam.audit");
        List<String> lines = new CopyOnWriteArrayList<>();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        appender.start();
        audit.setLevel(Level.INFO);
        audit.addAppender(appender);
        try {
            action.run();
            String end = " address=127.0.0.1 listener=HTTP";
            return lines.stream()
                    .filter(line -> line.endsWith(end))
                    .map(line -> line.replace(end, ""))
                    .toList();
        } finally {
            audit.detachAppender(appender);
            audit.setLevel(null);
        }
    }
}
