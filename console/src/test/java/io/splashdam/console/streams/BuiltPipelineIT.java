package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the key {@code console} of a pipeline that a program has built on its own broker. */
class BuiltPipelineIT {
    @Test
    void theKeyOpensTheConsoleOfTheBrokerOnce(@TempDir Path directory) {
        var definition = Pipeline.builder("shop")
                .topic("orders", 1)
                .application(
                        "copy",
                        builder -> builder.stream("orders", Consumed.of(String.class))
                                .to("copies"))
                .set("state.dir", directory)
                .set("console", "127.0.0.1:0");
        try (Splashdam splashdam = Splashdam.inMemory()) {
            try (Pipeline first = definition.build(Embedded.on(splashdam))) {
                first.serve();
            }
            var console = Broker.of(splashdam).console();
            assertThat(console).isNotNull();

            try (Pipeline second =
                    definition.set("console", "127.0.0.1:" + console.port()).build(Embedded.on(splashdam))) {
                second.serve();

                var api = new Api(URI.create(console.url() + "/"));
                assertThat(api.get("topics").json().toString()).contains("orders", "copies");
                assertThat(api.get("streams").json().toString()).contains("shop-copy");
                assertThat(api.get("errors").status()).isEqualTo(200);
            }
        }
    }
}
