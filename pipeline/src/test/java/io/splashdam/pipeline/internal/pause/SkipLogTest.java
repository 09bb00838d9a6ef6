package io.splashdam.pipeline.internal.pause;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SkipLogTest {
    @Test
    void skipsAreReadOnceForAnyNumberOfRecords() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
            var readings = new AtomicInteger();
            var counting = (LogClient) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {LogClient.class}, (_, method, arguments) -> {
                        readings.addAndGet(method.getName().equals("entries") ? 1 : 0);
                        return method.invoke(log, arguments);
                    });
            var skips = new SkipLog(counting, new PipelineRecords(counting, "shop"));
            var part = new SupervisedPart.Connector("source.orders", "letters", "orders", null);
            List<FailedRecord> lines = IntStream.range(0, 20)
                    .mapToObj(line -> FailedRecord.at("orders.csv", new byte[] {(byte) line}))
                    .toList();

            lines.forEach(line -> skips.allow(part.name(), part.deadLetterTopic(), line, "is bad"));

            assertThat(lines).allMatch(line -> skips.allows(part, line));
            assertThat(readings).hasValue(1);
        }
    }

    @Test
    void longErrorIsCutAfterAWord() {
        assertThat(SkipLog.shortened("a short error")).isEqualTo("a short error");
        assertThat(SkipLog.shortened("record ".repeat(100)))
                .endsWith(" record…")
                .hasSizeLessThanOrEqualTo(500);
        assertThat(SkipLog.shortened("value " + "x".repeat(600))).endsWith("x…").hasSize(500);
    }
}
