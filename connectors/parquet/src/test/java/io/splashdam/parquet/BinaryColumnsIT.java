package io.splashdam.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No {@code String} gets the hexadecimal digits of a column without an annotation. */
class BinaryColumnsIT {
    private static final String SETTING = "parquet.binary.as.string=true";
    private static final ParquetRows PLAIN = ParquetRows.of("id");

    private final Splashdam splashdam = Splashdam.inMemory();

    @TempDir
    Path temp;

    record Size(int seats) {}

    record City(String cityName) {}

    record Town(@JsonAlias("city_name") Optional<String> town) {}

    record Owners(List<Owner> owners) {}

    record Owner(String name) {}

    record Stock(Map<String, Integer> stock) {}

    @BeforeEach
    void writeFile() throws Exception {
        DuckDb.execute("COPY (SELECT 1 AS id, 40 AS seats, encode('Tromsø') AS city_name,"
                + " [{name: encode('Åse')}] AS owners, MAP {encode('tea'): 3} AS stock) TO '"
                + temp.resolve("shops.parquet") + "'");
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @ParameterizedTest
    @ValueSource(classes = {City.class, Town.class, Owners.class, Stock.class})
    void aStringAtAnyDepthStopsTheSource(Class<?> type) {
        assertThatThrownBy(() -> run(reading(type, PLAIN, false)))
                .hasMessageContainingAll("shops.parquet", SETTING, "byte[]");
    }

    @Test
    void theClassOfASinkStopsTheSource() {
        PipelineBuilder copy = shops(PLAIN).sink("in", FileSink.into(temp.resolve("out")), City.class);

        assertThatThrownBy(() -> run(copy)).hasMessageContainingAll("city_name", SETTING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFieldThatIsAddedLaterStopsTheSourceUntilItReadsTexts(boolean isTable) throws Exception {
        run(reading(Size.class, PLAIN, isTable));

        assertThatThrownBy(() -> run(reading(City.class, PLAIN, isTable).recalculateOnChange()))
                .hasMessageContainingAll("city_name", SETTING, "reread(\"in\")");

        try (Pipeline pipeline =
                reading(City.class, PLAIN.withBinaryAsString(), isTable).build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().reread("in"));
            pipeline.run();
        }
        try (var files = Files.list(temp.resolve("out"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".txt")))
                    .singleElement()
                    .satisfies(file -> assertThat(file).hasContent("City[cityName=Tromsø]"));
        }
    }

    private PipelineBuilder shops(ParquetRows format) {
        return Pipeline.builder("shops")
                .set("state.dir", temp.resolve("state"))
                .source("in", DataFiles.mirror(temp.resolve("shops.parquet")).as(format));
    }

    private PipelineBuilder reading(Class<?> type, ParquetRows format, boolean isTable) {
        return shops(format)
                .application("read", builder -> {
                    builder.withTypes(type);
                    var rows = isTable
                            ? builder.table("in", Consumed.of(type)).toStream()
                            : builder.stream("in", Consumed.of(type));
                    rows.mapValues(row -> row.toString()).to("out");
                })
                .sink("out", FileSink.into(temp.resolve("out")));
    }

    private void run(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(splashdam))) {
            pipeline.run();
        }
    }
}
