package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A last row is rejected if it is the only one of its file without a key or an id. */
class RowOfTotalsTest extends DataFilesFixture {
    private static final String ORDERS = "id,shop,cents\no1,s1,100\no2,s2,200\n";

    private DataFiles orders() {
        return files("a").as(CsvLines.of("shop"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Total,,300\n", ",Summe,300", ",,300\r\n,,\r\n\r\n"})
    void eventsAndTablesRejectIt(String end) throws IOException {
        write("a", ORDERS + end);

        for (TestSource source : List.of(
                TestSource.of(orders()),
                TestSource.of(orders()).asTable(),
                TestSource.of(feed("a").as(CsvLines.of("shop"))))) {
            out.offsets.clear();
            out.rejected.clear();

            assertThat(run(source)).hasSize(2);
            assertThat(out.rejected).singleElement().asString().contains("line 4", "totals", "id=COLUMNS", "id=none");
        }
    }

    @Test
    void aSourceThatContinuesBeforeItRejectsIt() throws IOException {
        write("a", ORDERS);
        run(orders());
        append("a", "Total,,300\n");

        assertThat(run(orders())).isEmpty();
        assertThat(out.rejected).hasSize(1);
    }

    @Test
    void aServiceRejectsItOnlyInAFileThatIsNotGrowing() throws IOException {
        write("a", ORDERS + "Total,,300\n");
        write("b", "id,shop,cents\no3,s1,1\n");
        try (Source source = TestSource.of(files("*").as(CsvLines.of("shop"))).open(out)) {
            assertThat(follow(source, 0)).hasSize(3);
            append("b", "o4,,1\n");

            assertThat(follow(source, 800)).singleElement().asString().contains("o4");
        }
        assertThat(out.rejected).singleElement().asString().contains("Total");
    }

    @Test
    void anEmptyIdShowsItAlsoIfKeysMayBeEmpty() throws IOException {
        write("a", ORDERS + "o3,,1\n,,301\n");

        assertThat(run(orders())).hasSize(3);
        assertThat(out.rejected).singleElement().asString().contains("without a value of id");
    }

    @ParameterizedTest
    @ValueSource(strings = {"o3,,1\no4,s1,1\n", "o3,,1\no4,,1\n"})
    void otherRowsWithoutKeysAreData(String end) throws IOException {
        write("a", ORDERS + end);

        assertThat(run(orders())).hasSize(4);
    }

    @Test
    void aDeclarationMakesItData() throws IOException {
        write("a", ORDERS + "o3,,300\n");

        for (DataFiles declared : List.of(orders().withoutIds(), orders().identifiedBy("id"))) {
            out.offsets.clear();
            assertThat(run(declared)).hasSize(3);
        }
    }
}
