package io.splashdam.connect.exports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads 12.000, which is twelve in English and twelve thousand in German. */
@Timeout(60)
class AmbiguousNumbersIT {
    private static final CsvLines SEMICOLONS = new CsvLines(';', "id");

    @TempDir
    Path temp;

    private Splashdam splashdam;

    record Fraction(double amount) {}

    record Decimal(BigDecimal amount) {}

    record Article(String code, double amount) {}

    /** Jackson reads this class, and not the reader of plain records. */
    static class Bean {
        public float amount;
    }

    @BeforeEach
    void open() {
        splashdam = Splashdam.open(temp.resolve("data"), Map.of());
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @ParameterizedTest
    @ValueSource(classes = {Fraction.class, Decimal.class, Bean.class})
    void aFileWithSemicolonsNeedsItsLocale(Class<?> type) throws IOException {
        write("id;amount\na;5\nb;12.000\n");

        assertThatThrownBy(() -> run(reading(SEMICOLONS, type)))
                .hasMessageContainingAll(
                        "sales.csv line 3", "/amount", "12.000", "csv.locale=de", "csv.locale=en", "withLocale");
        assertThat(results()).doesNotContainKey("b");
    }

    @ParameterizedTest
    @CsvSource({"de,12000.0", "en,12.0"})
    void theLocaleAnswersTheQuestion(String language, String amount) throws Exception {
        write("id;amount\na;\" 12.000\"\n");
        assertThatThrownBy(() -> run(reading(SEMICOLONS, Fraction.class)))
                .hasMessageContainingAll("sales.csv line 2", "csv.locale=" + language);

        CsvLines declared = SEMICOLONS.withLocale(Locale.of(language), "amount");
        try (Pipeline pipeline = reading(declared, Fraction.class).build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().reread("sales"));
            pipeline.run();
        }

        assertThat(results()).containsExactly(Map.entry("a", "Fraction[amount=" + amount + "]"));
    }

    @Test
    void theLocaleOfAnotherColumnIsNoAnswer() throws IOException {
        write("id;count;amount\na;1.000;-12.000\n");

        assertThatThrownBy(() -> run(reading(SEMICOLONS.withLocale(Locale.GERMAN, "count"), Fraction.class)))
                .hasMessageContainingAll("/amount", "csv.locale.columns");
    }

    @Test
    void aRowOfATableThatMovesToTheTaskOfItsKeyIsCheckedToo() throws IOException {
        write("id;amount\na;5\nb;12.000\n");
        PipelineBuilder pipeline = Pipeline.builder("shop")
                .source("sales", DataFiles.mirror(temp.resolve("sales.csv")).as(SEMICOLONS))
                .topic("sales", 2)
                .topic("others", 3)
                .application(
                        "app",
                        builder -> builder.table("sales", Consumed.of(Decimal.class), Materialized.as("a"))
                                .join(
                                        builder.table("others", Consumed.of(Decimal.class), Materialized.as("b")),
                                        (a, b) -> a));

        assertThatThrownBy(() -> run(pipeline)).hasMessageContainingAll("sales.csv line 3", "csv.locale=de");
    }

    @Test
    void textsAndNumbersWithOneMeaningNeedNoLocale() throws Exception {
        write("id;code;amount;unused\na;12.000;0.125;1.000\nb;1.200;1234.500;\nc;x;12.50;\n");

        run(reading(SEMICOLONS, Article.class));

        assertThat(results().values())
                .containsExactlyInAnyOrder(
                        "Article[code=12.000, amount=0.125]",
                        "Article[code=1.200, amount=1234.5]",
                        "Article[code=x, amount=12.5]");
    }

    @Test
    void aFileWithCommasHasDecimalPoints() throws Exception {
        write("id,amount\na,12.000\n");

        run(reading(CsvLines.of("id"), Decimal.class));

        assertThat(results()).containsExactly(Map.entry("a", "Decimal[amount=12.000]"));
    }

    @Test
    void aHandlerSkipsTheRowBeforeAnOperatorGetsIt() throws Exception {
        write("id;amount\na;12.000\nb;5\n");

        run(reading(SEMICOLONS, Fraction.class).set("deserialization.exception.handler", "continue"));

        assertThat(results()).containsOnlyKeys("b");
    }

    private void write(String csv) throws IOException {
        Files.writeString(temp.resolve("sales.csv"), csv);
    }

    private PipelineBuilder reading(CsvLines format, Class<?> type) {
        return Pipeline.builder("shop")
                .source("sales", DataFiles.mirror(temp.resolve("sales.csv")).as(format))
                .application(
                        "app",
                        builder -> builder.stream("sales", Consumed.of(type))
                                .mapValues(row -> String.valueOf(row))
                                .to("results", Produced.valueSerde(Serdes.String())));
    }

    private void run(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(splashdam))) {
            pipeline.run();
        }
    }

    private Map<String, String> results() {
        return TopicReader.latest(splashdam, "results", Serdes.String(), Serdes.String());
    }
}
