package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.format.CsvLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks a source that continues with another copy of its files (docs/internals/design/files.md). The link {@code data}
 * leads to the disk of one machine.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege.")
class OtherMachineTest extends DataFilesFixture {
    private static final String TWO_SHOPS = "id,city\n1,Oslo\n2,Rome\n";
    private static final String ONE_SHOP = "id,city\n1,Kiel\n";

    private TestSource source(String kind) {
        String pattern = directory + "/data/*.csv";
        DataFiles files = kind.equals("feed") ? DataFiles.feed(pattern) : DataFiles.mirror(pattern);
        TestSource source = TestSource.of(files.as(CsvLines.of("id")));
        return kind.equals("events") ? source : source.asTable();
    }

    private void moveTo(String machine) throws IOException {
        Files.deleteIfExists(path("data"));
        Files.createSymbolicLink(path("data"), Path.of(machine));
        letTimePass();
    }

    /** The times of files come from a coarser clock. */
    private static void letTimePass() {
        Instant later = Instant.now().plusMillis(20);
        await().pollInterval(Duration.ofMillis(5)).until(() -> Instant.now().isAfter(later));
    }

    private void touch(String name) throws IOException {
        Files.setLastModifiedTime(path(name), FileTime.from(Instant.now()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mirror", "feed", "events"})
    void anotherCopyChangesNothing(String kind) throws IOException {
        write("a/shops.csv", TWO_SHOPS);
        // The outdated copy has the newer time, as after scp.
        write("b/shops.csv", ONE_SHOP);
        moveTo("a");
        assertThat(run(source(kind))).hasSize(2);
        Map<String, String> offsets = Map.copyOf(out.offsets);

        moveTo("b");

        assertThatThrownBy(() -> run(source(kind)))
                .hasMessageContainingAll("data/shops.csv differs from what ", "/a has read at 20", "another copy");
        assertThat(review(source(kind)).obstacles()).singleElement().asString().contains("another copy");
        assertThat(out.records).hasSize(2);
        assertThat(out.offsets).isEqualTo(offsets);

        write("b/shops.csv", TWO_SHOPS);
        assertNoFindings(source(kind));
        assertThat(run(source(kind))).isEmpty();
    }

    @Test
    void touchConfirmsAFileAndTheFolderOfAMissingOne() throws IOException {
        write("a/north.csv", TWO_SHOPS);
        write("a/south.csv", "id,city\n3,Pisa\n");
        write("b/north.csv", ONE_SHOP);
        moveTo("a");
        run(source("mirror"));
        moveTo("b");

        touch("b/north.csv");
        assertThatThrownBy(() -> run(source("mirror")))
                .hasMessageStartingWith("the folder " + path("data") + " differs");
        touch("b");

        run(source("mirror"));
        assertThat(out.keys).containsExactlyInAnyOrder("1", "2", "3");
    }

    @Test
    void aDeploymentMayBringNewFilesButTheFormerMachineCannotUndoThem() throws IOException {
        // Some tools give all files of each image the same old time.
        FileTime ofImages = FileTime.fromMillis(1000);
        write("a/shops.csv", ONE_SHOP);
        Files.setLastModifiedTime(path("a/shops.csv"), ofImages);
        moveTo("a");
        run(source("mirror"));
        letTimePass();
        write("b/shops.csv", TWO_SHOPS);
        Files.setLastModifiedTime(path("b/shops.csv"), ofImages);
        moveTo("b");

        assertThat(run(source("mirror"))).hasSize(2);

        moveTo("a");
        assertThatThrownBy(() -> run(source("mirror"))).hasMessageContaining("another copy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mirror", "feed", "events"})
    void aNewMachineFromAnOldImageChangesNothing(String kind) throws IOException {
        write("a/shops.csv", TWO_SHOPS);
        moveTo("a");
        run(source(kind));
        letTimePass();
        write("b/shops.csv", ONE_SHOP);
        Files.setLastModifiedTime(
                path("b/shops.csv"), FileTime.from(Instant.now().minus(Duration.ofDays(1))));

        moveTo("b");

        assertThatThrownBy(() -> run(source(kind))).hasMessageContaining("another copy");
        assertThat(out.records).hasSize(2);
    }

    @Test
    void anotherPathMayHaveOlderFiles() throws IOException {
        write("a/shops.csv", ONE_SHOP);
        write("real/shops.csv", TWO_SHOPS);
        moveTo("a");
        run(source("mirror"));

        DataFiles real = DataFiles.mirror(directory + "/real/*.csv").as(CsvLines.of("id"));

        assertThat(run(TestSource.of(real).asTable())).hasSize(2);
    }
}
