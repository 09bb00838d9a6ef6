package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the versions of a {@link Shop} on one embedded broker. */
abstract class ShopFixture {

    final Splashdam splashdam = Splashdam.inMemory();
    ShopFiles input;

    @BeforeEach
    void createFiles(@TempDir Path directory) throws IOException {
        input = new ShopFiles(directory);
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    PipelineBuilder program(Shop shop) {
        return shop.pipeline(input.directory);
    }

    PipelineBuilder fed(Shop shop) {
        return shop.fed(input.directory);
    }

    Pipeline build(PipelineBuilder program) {
        return program.build(Embedded.on(splashdam));
    }

    PipelineSummary run(PipelineBuilder program) throws InterruptedException {
        try (Pipeline pipeline = build(program)) {
            return pipeline.run();
        }
    }

    PipelineSummary recalculate(PipelineBuilder program, RecalculateOptions options) throws InterruptedException {
        try (Pipeline pipeline = build(program)) {
            pipeline.recalculate(options);
            return pipeline.run();
        }
    }

    PipelineException failure(PipelineBuilder program) {
        return assertThrows(PipelineException.class, () -> run(program));
    }

    void expectFresh(Shop shop) throws IOException, SQLException {
        assertThat(input.found(shop)).isEqualTo(input.expected(shop));
    }
}
