package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the Avro converter in the worker of a broker. */
class AvroConverterIT extends WithPlugins {
    private static final String AVRO = "value.converter=AvroConverter";

    @Test
    @Tag("soak")
    void aRegistryThatIsAwayFailsTheTasksAndTheySkipNothing() throws Exception {
        var broker =
                machine.start("broker --data data --listen 127.0.0.1:0 --connect 127.0.0.1:0 --schemas 127.0.0.1:0");
        String connect = " --connect " + broker.field("connect");
        String away = """
                errors.tolerance=all
                value.converter.schema.registry.timeout.ms=100
                value.converter.schema.registry.url=http://""" + FreePorts.nextAddress();
        machine.write("count", "0");
        command(0, "connectors --apply " + avroSource(away) + " " + sink(AVRO, away) + connect);

        machine.write("count", "20");
        awaitFailure("in", connect);
        command(0, "connectors --apply " + avroSource("") + connect);
        awaitFailure("out", connect);
        command(0, "connectors --apply " + sink(AVRO) + connect);

        copy(20);
        assertThat(command(
                        2,
                        "connectors --apply " + sink("value.converter=io.confluent.connect.avro.AvroConverter")
                                + connect))
                .contains("name the built-in AvroConverter");
    }

    @Test
    void pluginsAndSinksUseTheRegistryOfTheirPipeline() throws Exception {
        try (Splashdam other = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"))) {
            machine.write(
                    "p.properties",
                    "schema.registry.url=" + other.schemaRegistryUrl(),
                    "source.in." + TestPlugins.SOURCE,
                    "source.in." + AVRO,
                    "source.in.topic=numbers",
                    "source.in.writes=numbers",
                    "sink.out.type=file",
                    "sink.out.topics=numbers",
                    "sink.out.directory=out");

            machine.start("serve p.properties --embedded data --schemas 127.0.0.1:0 --set sink.out.roll.ms=0");

            eventually(() -> assertThat(machine.directory.resolve("out"))
                    .isDirectoryContaining(file -> file.toString().endsWith(".txt")
                            && contentOf(file.toFile()).endsWith("\"19\"\n")));
            assertThat(http("GET", other.schemaRegistryUrl() + "/subjects").body())
                    .contains("numbers-value");
        }
    }

    private Path avroSource(String more) throws Exception {
        return machine.write("in.properties", TestPlugins.SOURCE, "topic=numbers", AVRO, more);
    }

    private static void awaitFailure(String connector, String connect) {
        eventually(() -> assertThat(
                        http("GET", connect.substring(" --connect ".length()) + "/connectors/" + connector + "/status")
                                .body())
                .contains("FAILED", "does not respond"));
    }
}
