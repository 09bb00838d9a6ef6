package io.splashdam.console.streams;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.console.Browser;
import io.splashdam.console.SteadyOrders;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the geometry of the overview and of a topology in a window of 1440 pixels. */
@Timeout(120)
class DrawingsIT {
    @TempDir
    Path directory;

    private PipelineBuilder pipeline(String id, StreamsBuilder builder) {
        return Pipeline.builder(id)
                .application("only", builder.build())
                .set("app.only.application.id", id)
                .set("state.dir", directory.resolve("state"))
                .set("default.key.serde", Serdes.String())
                .set("default.value.serde", Serdes.String());
    }

    private static Pipeline start(PipelineBuilder definition, Splashdam splashdam) {
        Pipeline pipeline = definition.build(Embedded.on(splashdam));
        pipeline.serve();
        return pipeline;
    }

    /** The topic is one step behind the source, beside a longer branch. */
    private static StreamsBuilder firstStage() {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders");
        KStream<String, String> checked = orders.filter((key, value) -> true);
        checked.mapValues(value -> value).peek((key, value) -> {}).foreach((key, value) -> {});
        checked.to("checked-and-enriched-orders");
        checked.filter((key, value) -> false).mapValues(value -> value).foreach((key, value) -> {});
        return builder;
    }

    private StreamsBuilder secondStage() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("checked-and-enriched-orders")
                .to("archive", Produced.with(Serdes.String(), Serdes.String()));
        return builder;
    }

    @Test
    void twoStagesFitAndTopicsAreOutsideTheirTasks() {
        Browser.require();
        try (Splashdam splashdam = Splashdam.inMemory()) {
            List.of("orders", "checked-and-enriched-orders")
                    .forEach(topic -> splashdam.client().createTopic(topic, 3, Map.of()));
            try (Pipeline first = start(pipeline("checkout", firstStage()), splashdam);
                    Pipeline second = start(
                            pipeline("billing", secondStage())
                                    .sink("archive", "archive", FileSink.into(directory.resolve("archive"))),
                            splashdam);
                    SteadyOrders orders = new SteadyOrders(splashdam.listen(0));
                    Browser browser = Browser.open(splashdam.console(0), "")) {
                browser.see("storefront", ".river").see("archive", ".river").see("100%", ".scale");
                browser.run(
                        "assert.equal(await page.locator('.wide').evaluate(e => e.scrollWidth - e.clientWidth), 0)");

                browser.run("""
                        const widths = await page.locator('.river .head').evaluateAll(all => all.map(e => e.getBBox().width))
                        assert.ok(Math.max(...widths) < 96, 'a heading does not fit into the narrowest column')""");

                browser.go("streams/checkout").see("checked", ".box.round");
                browser.run("""
                        const boxes = selector => page.locator(selector).evaluateAll(all => all.map(e => e.getBoundingClientRect().toJSON()))
                        for (const a of await boxes('.box.round')) for (const b of await boxes('.part')) {
                          assert.ok(a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top, 'a topic is among tasks')
                        }""");
                browser.run("""
                        const isWhole = () => page.locator('.canvas').evaluate(e => e.scrollWidth <= e.clientWidth && e.scrollHeight <= e.clientHeight)
                        assert.ok(await isWhole())
                        await page.setViewportSize({ width: 500, height: 700 })
                        await see('larger than this view')
                        await click('Fit to view')
                        await see('Zoom in')
                        assert.ok(await isWhole())""");
            }
        }
    }
}
