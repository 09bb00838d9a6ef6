package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads files as other programs and people write them. */
class ForeignFilesTest extends DataFilesFixture {
    private static final CsvLines CSV = CsvLines.of("id");

    private static List<String> json(String... values) {
        return Arrays.stream(values).map(value -> value.replace('\'', '"')).toList();
    }

    /** Reads to the end, and restarts after each record. */
    private List<String> runWithRestarts(DataFiles files) throws IOException {
        for (int i = 0; i < 20; i++) {
            try (Polled source = TestSource.of(files).once().open(out)) {
                source.poll(out, 1);
            }
        }
        return topic();
    }

    private void move(String from, String to) throws IOException {
        Files.createDirectories(path(to).getParent());
        Files.move(path(from), path(to));
    }

    @Test
    void theLocaleConvertsOnlyTheNamedColumns() throws IOException {
        write("a", "id;Sum;code\n1.000;12.000;1.200\n2;\"-1.234,50\";x\n3;;x\n4;1.5;x\n");

        assertThat(run(files("a").as(new CsvLines(';', "id").withLocale(Locale.GERMANY, "id", "sum"))))
                .isEqualTo(json(
                        "{'id':1000,'Sum':12000,'code':'1.200'}",
                        "{'id':2,'Sum':-1234.50,'code':'x'}",
                        "{'id':3,'Sum':null,'code':'x'}"));
        assertThat(out.keys).containsExactly("1000", "2", "3");
        assertThat(out.rejected).singleElement().asString().contains("line 5", "1.5", "csv.locale=de");
        assertThatThrownBy(() -> CSV.withLocale(Locale.GERMANY)).hasMessageContaining("csv.locale.columns");
    }

    @Test
    void namesWithAnUnderscoreAreIgnoredUnlessTheGlobNamesThem() throws IOException {
        for (String name : List.of("a", "_day=1/b", "_temporary/0/c", "_logs/d", "_committed_7", ".staging/e")) {
            write(name, name + "\n");
        }

        assertThat(run(feed("**"))).containsExactly("_day=1/b", "a");
        assertThat(run(feed("_committed*"))).containsExactly("_committed_7");
    }

    @Test
    void foldersAndTheNameOfTheFileAreFields() throws IOException {
        write("region=a%2Fb+c/a.csv", "id\n1\n");
        write("region=__HIVE_DEFAULT_PARTITION__/b.csv", "id\n2\n");
        write("region=north/c.csv", "id,region\n3,north\n4,south\n");

        assertThat(run(files("**").as(CsvLines.of("region")).withFileNameField("file")))
                .isEqualTo(json(
                        "{'id':'2','region':null,'file':'b.csv'}",
                        "{'id':'1','region':'a/b+c','file':'a.csv'}",
                        "{'id':'3','region':'north','file':'c.csv'}"));
        assertThat(out.keys).containsExactly("", "a/b+c", "north");
        assertThat(out.rejected).singleElement().asString().contains("region=south", "hive.partitioning=false");
        out.offsets.clear();
        assertThat(run(files("*/a.csv").as(CSV).withHivePartitioning(false))).isEqualTo(json("{'id':'1'}"));
    }

    @Test
    void aFileInAnotherPartitionOfAMirrorIsAnEdit() throws IOException {
        DataFiles files = files("**").as(CSV);
        write("day=1/a", "id\n1\n");
        run(files);
        move("day=1/a", "day=1/b");
        assertNoFindings(files);
        move("day=1/b", "day=2/b");

        assertThat(review(files).edits()).isNotEmpty();
        reread(files);
        assertThat(topic()).isEqualTo(json("{'id':'1','day':'2'}"));
    }

    @Test
    void aFeedDeliversTheSameContentInAnotherPartitionButNotUnderAnotherName() throws IOException {
        DataFiles files = feed("**").as(CSV).withFileNameField("file").identifiedBy("day", "id");
        write("day=1/a", "id\n1\n");
        run(files);
        move("day=1/a", "day=1/b");
        assertThat(run(files)).isEmpty();
        move("day=1/b", "day=2/b");

        assertThat(run(files)).isEqualTo(json("{'id':'1','day':'2','file':'b'}"));
    }

    @Test
    void aTableFollowsAFileIntoAnotherPartition() throws IOException {
        write("day=1/a", "id\n1\n");
        for (String next : List.of("day=2/a", "")) {
            try (Polled source =
                    TestSource.of(files("**").as(CSV)).asTable().once().open(out)) {
                follow(source, 0);
            }
            if (!next.isEmpty()) {
                move("day=1/a", next);
            }
        }

        assertThat(topic()).isEqualTo(json("{'id':'1','day':'1'}", "{'id':'1','day':'2'}"));
    }

    @Test
    void keysAreFoundAndConvertedAsFieldsAre() throws IOException {
        write("a.csv", "Item No,x\n17.0,a\n18.0,ø\n\"1.0\",a\n1.10,a\n017.0,a\n");
        write(
                "a.json",
                String.join(
                        "\n",
                        json("{'ITEM_NO':17.0}", "{'itemNo':1.7E7}", "{'itemNo':'1.0'}", "{'ItemNo':1,'item_no':2}")));

        run(feed("a.csv").as(CsvLines.of("itemNo")));
        assertThat(out.keys).containsExactly("17", "18", "1.0", "1.10", "017.0");
        run(feed("a.json").as(new JsonLines("itemNo")).withoutIds());
        assertThat(out.keys).containsExactly("17", "17000000", "1.0");
        assertThat(out.rejected).singleElement().asString().contains("fits ItemNo and item_no");
    }

    @Test
    void aServiceReadsTheLastLineOfASettledFileWithinItsSnapshot() throws IOException {
        write("a", "one\ntwo");
        try (Polled source = TestSource.of(files("a")).open(Map.of())) {
            assertThat(follow(source, 4000)).containsExactly("one");
            assertThat(source.poll(out, 1 << 20)).as("the snapshot is open").isTrue();
            assertThat(follow(source, 20_000)).containsExactly("two");
            assertThat(source.poll(out, 1 << 20)).isFalse();
            append("a", "\nthree");
            assertThat(follow(source, 60_000)).containsExactly("three");
        }
        assertThat(run(files("a"))).isEmpty();
    }

    @Test
    void anOverwrittenFeedDeliversItsLastLineOnce() throws IOException {
        write("a", "one\ntwo");
        try (Polled source = TestSource.of(feed("a").identifiedBy("*")).open(out)) {
            for (String next : List.of("two\nthree", "four\nthree", "four\nthree")) {
                for (int i = 0; i < 10; i++) {
                    follow(source, 2000);
                    source.onCommitted();
                }
                write("a", next);
            }
        }
        assertThat(topic()).containsExactly("one", "two", "three", "four");
    }

    @Test
    void titlesNullTextsAndShortRowsHaveSettings() throws IOException {
        write("a", "\"Sales, 2027\n\nid,n\n1,NA\n2\n3,\"-\"\n4,5,6\n");

        assertThat(runWithRestarts(files("a")
                        .as(CSV.withSkippedLines(2).withNullTexts("NA", "-").withNullPadding())))
                .isEqualTo(json("{'id':'1','n':null}", "{'id':'2','n':null}", "{'id':'3','n':null}"));
        assertThat(out.rejected).singleElement().asString().contains("line 7", "csv.skip");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "title\n"})
    void aFileWithoutAHeaderGetsNames(String title) throws IOException {
        Files.writeString(path("a"), title + "1,a\n2,b", UTF_16);

        assertThat(runWithRestarts(files("a").as(CSV.withNames("id", "n").withSkippedLines(title.isEmpty() ? 0 : 1))))
                .isEqualTo(json("{'id':'1','n':'a'}", "{'id':'2','n':'b'}"));
        assertThat(out.rejected).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[\n  {\n    'id': 1,\n    'a': [\n      {'b': '}\\''}\n    ]\n  },\n  {\n    'id': 2\n  }\n]",
                "[{\r\n'id': 1, 'a': [{'b': '}\\''}]\r\n}, {\r\n'id': 2\r\n}]\r\n",
                "[{'id':1,'a':[{'b':'}\\''}]} ,{'id':2}]",
                "[{'id':1,'a':[{'b':'}\\''}]}\n,{'id':2}\n]\n",
                "{\n'id':1,'a':[{'b':'}\\''}]\n}\n{\n'id':2\n}\n"
            })
    void eachObjectOfAnArrayIsARecord(String text) throws IOException {
        for (var charset : List.of(UTF_8, UTF_16)) {
            Files.writeString(path("a"), text.replace('\'', '"'), charset);
            out.offsets.clear();
            out.records.clear();

            assertThat(runWithRestarts(files("a").as(new JsonLines("id"))))
                    .isEqualTo(json("{'id':1,'a':[{'b':'}\\''}]}", "{'id':2}"));
            assertThat(out.rejected).isEmpty();
        }
    }

    @Test
    void anArrayIsStreamedAndItsErrorsNameTheirLines() throws IOException {
        String elements = "{\"id\":1},".repeat(100_000);
        write("a", "[" + elements + "\n {\n\"id\":2\n },\n {\n\"id\":x\n },\n {\"id\":3\n {\"id\":4}\n]");

        assertThat(run(files("a").as(new JsonLines("id")).withMaxRecordBytes(100)))
                .hasSize(100_002);
        assertThat(out.rejected).hasSize(2);
        assertThat(out.rejected.get(0)).contains("a line 5", "line 2 of the object");
        assertThat(out.rejected.get(1)).contains("a line 8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[\n  {'id':1},\n  {'id':2},\n", "[{'id':1},{'id':2}", "[{'id':1},\n{'id':2}\n"})
    void anArrayWithoutItsEndIsRejected(String text) throws IOException {
        Files.writeString(path("a"), text.replace('\'', '"'), UTF_8);
        Files.writeString(path("b"), text.replace('\'', '"'), UTF_16);

        assertThat(run(files("*").withoutIds().as(new JsonLines("id")))).hasSize(4);

        assertThat(out.rejected).hasSize(2).allMatch(error -> error.contains("ends within its array"));
    }

    @Test
    void aMirrorIgnoresAJobOfSparkThatHasDeletedNoFile() throws IOException {
        write("part-0", "one\n");
        write("_temporary/0/part-1", "two\n");

        assertNoFindings(files("**"));
        assertThat(run(files("**"))).containsExactly("one");
    }

    private static byte[] zip(String text, String... names) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.endsWith("/") ? new byte[0] : text.getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void zipAndZstdAreReadWhenTheyAreComplete(boolean isZip) throws IOException {
        List<String> lines =
                new Random(1).longs(50_000).mapToObj(String::valueOf).toList();
        String text = lines.stream().collect(Collectors.joining("\n"));
        byte[] bytes = isZip
                ? zip(text, "in/", "in/.DS_Store", "in/a.txt", "__MACOSX/in/._a.txt")
                : Zstd.compress(text.getBytes(UTF_8));
        Files.write(path("a"), Arrays.copyOf(bytes, bytes.length / 2));
        try (Polled source = TestSource.of(files("a")).open(out)) {
            follow(source, 60_000);
        }
        Files.write(path("a"), bytes);

        run(files("a"));

        assertThat(out.rejected).isEmpty();
        assertThat(topic()).isEqualTo(lines);
    }

    @Test
    void anArchiveWithSeveralFilesAndATruncatedFileAreRejected() throws IOException {
        Files.write(path("a"), zip("one\n", "a.txt", "b.txt"));
        Files.write(path("b"), Arrays.copyOf(Zstd.compress("one\ntwo\n".getBytes(UTF_8)), 10));

        run(files("*"));

        assertThat(out.rejected).hasSize(2);
        assertThat(out.rejected.get(0)).contains("exactly one file").doesNotContain("damaged");
        assertThat(out.rejected.get(1)).contains("ends within its compressed data");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100_000})
    void aTruncatedFileIsOneErrorAndGivesNoHalfLine(int rows) throws IOException {
        String text =
                new Random(1).longs(rows).mapToObj(id -> id + ",whole\n").collect(Collectors.joining("", "id,x\n", ""));
        byte[] zip = zip(text, "a.csv");
        byte[] zstd = Zstd.compress(text.getBytes(UTF_8));
        Files.write(path("a.zip"), Arrays.copyOf(zip, zip.length / 2));
        Files.write(path("b.zst"), Arrays.copyOf(zstd, zstd.length / 2));

        run(feed("*").as(CSV));

        assertThat(out.rejected).hasSize(2).allMatch(error -> error.contains("ends within its compressed data"));
        assertThat(topic()).allMatch(row -> row.contains("whole"));
    }

    @Test
    void zstdMayBeginWithASkippableFrame() throws IOException {
        Files.write(path("a"), HexFormat.of().parseHex("502a4d18" + "04000000" + "0d000000"));
        Files.write(path("a"), Zstd.compress("one\n".getBytes(UTF_8)), StandardOpenOption.APPEND);

        assertThat(run(files("a"))).containsExactly("one");
    }
}
