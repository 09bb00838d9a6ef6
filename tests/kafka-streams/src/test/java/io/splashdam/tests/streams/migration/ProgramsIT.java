package io.splashdam.tests.streams.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.streams.differential.Case;
import io.splashdam.tests.streams.differential.Inputs;
import io.splashdam.tests.streams.differential.Oracle;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs programs for Kafka Streams with other imports, and compares the results. */
class ProgramsIT {
    @TempDir
    Path temp;

    @Test
    void aTestOfATopologyFindsTheSameWithOtherImports() throws IOException {
        try (Program program = Program.of("ShopTest", temp)) {
            assertThat(program.ours("found")).isEqualTo(program.theirs("found"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DslGuide", "ProcessorGuide", "StoresGuide"})
    void aTopologyDoesTheSameWithOtherImports(String name) throws IOException {
        try (Program program = Program.of(name, temp)) {
            Oracle.compare(new Case(
                            name,
                            any -> (org.apache.kafka.streams.Topology) program.theirs("topology"),
                            any -> (io.splashdam.streams.Topology) program.ours("topology"),
                            Inputs.USUAL)
                    .ordered(Case.Order.PER_KEY));
        }
    }
}
