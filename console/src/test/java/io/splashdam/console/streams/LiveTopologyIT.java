package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.file.FileSink;
import io.splashdam.console.Browser;
import io.splashdam.console.SteadyOrders;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.state.KeyValueStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An embedded application under load, seen in a browser. {@code FindingsTest} checks how soon things are reported. */
@Timeout(240)
class LiveTopologyIT {
    private volatile long chargeMicros = 500;
    private final Semaphore cardService = new Semaphore(1);

    @TempDir
    Path directory;

    private String charge(String order) {
        cardService.acquireUninterruptibly();
        cardService.release();
        LockSupport.parkNanos(chargeMicros * 1_000);
        return order;
    }

    private Pipeline checkout(Splashdam splashdam) {
        splashdam.client().createTopic("orders", 3, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> charged = builder.<String, String>stream("orders")
                .filter((customer, order) -> order != null)
                .mapValues(this::charge, Named.as("charge"));
        charged.to("charged");
        charged.groupBy((customer, city) -> city)
                .aggregate(
                        () -> 0L,
                        (city, order, last) -> 9007199254740993L,
                        Materialized.<String, Long, KeyValueStore<Bytes, byte[]>>as("cities")
                                .withValueSerde(Serdes.Long()));
        charged.to("archive", Produced.with(Serdes.String(), Serdes.String()));
        Pipeline pipeline = Pipeline.builder("checkout")
                .application("checkout", builder.build())
                .sink("archive", "archive", FileSink.into(directory.resolve("archive")))
                .set("app.checkout.application.id", "checkout")
                .set("default.key.serde", Serdes.String())
                .set("default.value.serde", Serdes.String())
                .build(Embedded.on(splashdam));
        pipeline.serve();
        return pipeline;
    }

    @Test
    @Tag("soak")
    void namesASlowOperatorAndThenAStuckOne() {
        Browser.require();
        try (Splashdam splashdam = Splashdam.inMemory();
                Pipeline checkout = checkout(splashdam);
                SteadyOrders orders = new SteadyOrders(splashdam.listen(0));
                Browser browser = Browser.open(splashdam.console(0), "")) {
            browser.see("storefront", ".river").see("checkout", ".river").see("Nothing needs attention");
            browser.click("Connectors").click("archive").see("Sink on").checkAccessibility();
            browser.click("Streams").see("charge", ".box");

            long sinceNs = System.nanoTime();
            chargeMicros = 15_000;
            browser.see("charge", ".box.slow");
            report("the topology has named the operator", sinceNs);
            browser.click("Overview").see("checkout › charge", ".need.slow");
            report("the overview has reported it", sinceNs);
            browser.see("per record", ".need").checkAccessibility().click("Investigate");
            browser.see("mapValues at LiveTopologyIT.java:", "aside")
                    .see("LiveTopologyIT.charge", "aside")
                    .see("lag", ".box.round")
                    .checkAccessibility();

            cardService.acquireUninterruptibly();
            try {
                browser.click("Tasks").see("0_2").checkAccessibility();
                browser.click("Stores")
                        .see("9007199254740993")
                        .see("<b>Riga</b>")
                        .checkAccessibility();
                browser.click("Overview").see("has not returned", ".need.bad");
            } finally {
                chargeMicros = 0;
                cardService.release();
            }
            browser.run(
                    "await page.keyboard.press('/'); await page.getByLabel('Name').fill('checko'); await page.keyboard.press('Enter')");
            browser.see("exactly-once")
                    .click("Overview")
                    .see("Nothing needs attention")
                    .see("needed attention for");
        }
    }

    private static void report(String what, long sinceNs) {
        System.out.println(what + " after " + (System.nanoTime() - sinceNs) / 1_000_000 + " ms");
    }

    /** The operator is busy for more than half of the time, and the consumer has the default settings. */
    @Test
    @Tag("soak")
    @Timeout(4_000)
    void raisesNoAlarmInAnHourUnderLoad() {
        Browser.require();
        chargeMicros = 2_500;
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"));
                Pipeline checkout = checkout(splashdam);
                SteadyOrders orders = new SteadyOrders(splashdam.listen(0));
                var shipping = new KafkaConsumer<>(
                        Map.<String, Object>of("bootstrap.servers", splashdam.listen(0), "group.id", "shipping"),
                        new StringDeserializer(),
                        new StringDeserializer());
                Browser browser = Browser.open(splashdam.console(0), "")) {
            shipping.subscribe(List.of("charged"));
            Set<String> alarms = new LinkedHashSet<>();
            long records = 0;
            while (records < 200L * Soak.size(3_600)) {
                records += shipping.poll(Duration.ofSeconds(1)).count();
                browser.run("await page.waitForTimeout(1000); return page.locator('.need, .notice').allInnerTexts()")
                        .forEach(text -> alarms.add(text.asString()));
            }
            browser.see("shipping", ".river");
            assertThat(alarms).isEmpty();
        }
    }
}
