package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads trees of folders as other programs and people arrange them. */
class FoldersTest extends DataFilesFixture {
    @ParameterizedTest
    @CsvSource({
        "_delta_log/00000000000000000000.json, '', Delta Lake",
        "_spark_metadata/0, '', streaming sink",
        ".hoodie/hoodie.properties, '', Hudi",
        "metadata/v1.metadata.json, data/, Iceberg",
        "metadata/00001-8f0c2a4e-5b1d-4c3a-9e7f-0a1b2c3d4e5f.metadata.json, data/, Iceberg"
    })
    void aTableWithALogOfItsFilesIsRefusedByName(String marker, String data, String name) throws IOException {
        write("t/" + marker, "{}\n");
        write("t/" + data + "a.txt", "old\n");
        write("t/" + data + "day=1/b.txt", "new\n");
        write("other/c.txt", "other\n");

        for (String glob : List.of("**", "t/**/*.txt", "t/" + data, "t/" + data + "day=1/*", "*/" + data + "*.txt")) {
            assertThatThrownBy(() -> run(files(glob)), glob).hasMessageContainingAll(name, "export");
        }
        assertThat(run(files("*/c.txt"))).containsExactly("other");
    }

    @Test
    void anotherFolderOfMetadataIsNoTable() throws IOException {
        write("metadata/a.pdf.metadata.json", "{}\n");
        write("data/a.txt", "one\n");

        assertThat(run(files("data"))).containsExactly("one");
    }

    @ParameterizedTest
    @CsvSource({"month=9/a, month=10/a", "2026/9/30/a, 2026/10/1/a", "prices-9.csv, prices-10.csv"})
    void numbersInPathsHaveTheOrderOfTheirValues(String earlier, String later) throws IOException {
        DataFiles files = feed("**").as(CsvLines.of("item"));
        write(earlier, "item,cents\ntea,300\n");
        readTable(files);
        write(later, "item,cents\ntea,350\n");
        readTable(files);

        assertThat(topic()).hasSize(2).last().asString().contains("350");
    }

    private void readTable(DataFiles files) throws IOException {
        try (Polled source = TestSource.of(files).asTable().once().open(out)) {
            follow(source, 0);
        }
    }

    @Test
    void aFolderIsComparedWithAFieldByValue() throws IOException {
        write("month=03/paid=True/a", "{\"month\":3,\"paid\":true}\n{\"month\":4}\n");
        write("month=04/at=2026-04-01 09%3A00%3A00/a", "{\"month\":\"4\",\"at\":\"2026-04-01T09:00:00\"}\n");

        assertThat(run(files("**").as(new JsonLines("month"))))
                .containsExactly("{\"month\":3,\"paid\":true}", "{\"month\":\"4\",\"at\":\"2026-04-01T09:00:00\"}");
        assertThat(out.keys).containsExactly("3", "4");
        assertThat(out.rejected).singleElement().asString().contains("month=4", "its path gives 03");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links")
    void aLinkedFolderIsFollowedAndEachFileIsReadOnce() throws IOException {
        write("in/v2/a", "one\n");
        write("archive/old/b", "two\n");
        Files.createSymbolicLink(path("in/current"), path("in/v2"));
        Files.createSymbolicLink(path("in/x"), path("archive"));
        Files.createSymbolicLink(path("in/y"), path("archive/old"));
        Files.createSymbolicLink(path("archive/old/back"), path("in"));

        assertThat(run(files("in/**"))).containsExactly("one", "two");
    }
}
