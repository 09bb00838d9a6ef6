package io.splashdam.broker.failure;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class EscapingLoggerTest {
    @Test
    void argumentsAndTheMessagesOfCausesAreEscaped() {
        var logger = (Logger) LoggerFactory.getLogger(EscapingLoggerTest.class);
        var events = new ListAppender<ILoggingEvent>();
        events.start();
        logger.setAdditive(false);
        logger.addAppender(events);

        EscapingLogger.of(EscapingLoggerTest.class)
                .error(
                        "{} is {}",
                        "a\033[2J\r\n{}",
                        "ä\233\\",
                        new IOException("outer", new NumberFormatException("1\033\n2")));

        assertThat(events.list).singleElement().satisfies(event -> {
            assertThat(event.getFormattedMessage()).isEqualTo("a\\u001b[2J\\r\\n{} is ä\\u009b\\");
            assertThat(ThrowableProxyUtil.asString(event.getThrowableProxy()))
                    .contains("IOException: outer", "NumberFormatException: 1\\u001b\\n2", "EscapingLoggerTest.java")
                    .doesNotContain("\033");
        });
    }
}
