package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.internal.format.TextEncoding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the byte order marks, line ends, charsets and compression that spreadsheets, databases and old systems use. */
class FileEncodingTest {
    private static final String ANN = "{\"id\":\"1\",\"name\":\"Ann\"}";
    private static final String BOB = "{\"id\":\"2\",\"name\":\"Bob\"}";
    private static final CsvLines CSV = CsvLines.of("id");

    @TempDir
    Path directory;

    /** Reads one file as a source of type files does, and as one of type log: the result must be the same. */
    private CollectingOutput read(byte[] content, RecordFormat format, Charset charset) throws IOException {
        Path inbox = Files.createTempDirectory(directory, "inbox");
        Files.write(inbox.resolve("data"), content);
        CollectingOutput tailed = new CollectingOutput();
        try (Polled source = TestSource.of(
                        LogFiles.of(inbox.resolve("data")).as(format).withCharset(charset))
                .once()
                .open(tailed)) {
            for (int i = 0; i < 100 && !source.isExhausted(); i++) {
                source.poll(tailed, 1 + i);
            }
            assertThat(source.isExhausted()).isTrue();
        }
        CollectingOutput out = new CollectingOutput();
        TestSource watch = TestSource.of(DataFiles.feed(inbox)
                        .withoutIds()
                        .movingTo(inbox.resolve("done"))
                        .as(format)
                        .withCharset(charset))
                .once();
        for (int i = 0; i < 100 && Files.exists(inbox.resolve("data")); i++) {
            // The source is reopened for each piece, because it must be able to continue from every position.
            try (Polled source = TestSource.of(watch).open(out)) {
                source.poll(out, 1 + i);
                source.onCommitted();
            }
        }
        assertThat(out.values).isEqualTo(tailed.values);
        assertThat(out.keys).isEqualTo(tailed.keys);
        assertThat(out.rejected).hasSameSizeAs(tailed.rejected);
        return out;
    }

    private CollectingOutput read(String content, RecordFormat format) throws IOException {
        return read(content.getBytes(StandardCharsets.UTF_8), format, null);
    }

    @Test
    void everyKindOfLineEndEndsARecord() throws IOException {
        for (String end : List.of("\n", "\r\n", "\r")) {
            assertThat(read("id,name" + end + "1,Ann" + end + "2,Bob" + end, CSV).values)
                    .containsExactly(ANN, BOB);
            assertThat(read("id,name" + end + "1,Ann" + end + "2,Bob", CSV).values)
                    .containsExactly(ANN, BOB);
            assertThat(read("one" + end + "two" + end, new TextLines(true)).values)
                    .containsExactly("one", "two");
            assertThat(read("{\"a\":1}" + end + "{\"a\":2}" + end, new JsonLines(null)).values)
                    .containsExactly("{\"a\":1}", "{\"a\":2}");
        }
        assertThat(read("id,name\r1,Ann\n2,Bob\r\n1,Ann", CSV).values).containsExactly(ANN, BOB, ANN);
    }

    @Test
    void aCarriageReturnWithinALineOfTextIsContent() throws IOException {
        assertThat(read("10%\r100%\ndone\n", new TextLines(false)).values).containsExactly("10%\r100%", "done");
    }

    @Test
    void lineEndsInQuotesAreContent() throws IOException {
        assertThat(read("id,name\r\n1,\"A\r\nn\rn\"\r\n", CSV).values)
                .containsExactly("{\"id\":\"1\",\"name\":\"A\\r\\nn\\rn\"}");
    }

    @Test
    void blankLinesAreSkippedWhereverTheyAre() throws IOException {
        assertThat(read("\n\r\n , \nid,name\n\n1,Ann\n\n\n2,Bob\n\n", CSV).values)
                .containsExactly(ANN, BOB);
        assertThat(read("sep=,\nid,name\n1,Ann\n", CSV).values).containsExactly(ANN);
        assertThat(read("\n\n", CSV).values).isEmpty();
        assertThat(read("", CSV).values).isEmpty();
    }

    @Test
    void aByteOrderMarkIsNoContentAndDecidesTheCharset() throws IOException {
        String table = "\uFEFFid,name\r\n1,Ann\r\n2,Bob\r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(read(table.getBytes(charset), CSV, null).values)
                    .as(charset.name())
                    .containsExactly(ANN, BOB);
            assertThat(read("\uFEFFété\nzwei\n".getBytes(charset), new TextLines(false), null).values)
                    .as(charset.name())
                    .containsExactly("été", "zwei");
            assertThat(read("\uFEFF{\"a\":1}\n".getBytes(charset), new JsonLines("a"), null).keys)
                    .as(charset.name())
                    .containsExactly("1");
        }
    }

    @Test
    void textOfTheConfiguredCharsetBecomesUtf8() throws IOException {
        for (String name : List.of("ISO-8859-1", "windows-1252", "UTF-16LE", "UTF-16BE", "UTF-32BE", "IBM850")) {
            Charset charset = TextEncoding.charset(name);
            assertThat(read("id,name\n1,\"é,\nü\"\n".getBytes(charset), CSV, charset).values)
                    .as(name)
                    .containsExactly("{\"id\":\"1\",\"name\":\"é,\\nü\"}");
            assertThat(read("é\rü\r".getBytes(charset), new TextLines(false), charset).values)
                    .as(name)
                    .containsExactly("é", "ü");
        }
        Charset japanese = TextEncoding.charset("Shift_JIS");
        assertThat(read("id,name\n1,表示\n".getBytes(japanese), CSV, japanese).values)
                .containsExactly("{\"id\":\"1\",\"name\":\"表示\"}");
    }

    @Test
    void bytesThatAreNotOfTheCharsetAreRejectedWithTheirPlace() throws IOException {
        byte[] content = "id,name\n1,Ann\n2,B\u0081b\n".getBytes(StandardCharsets.ISO_8859_1);
        assertThat(read(content, CSV, null).rejected)
                .singleElement()
                .asString()
                .contains("data line 3: byte 4 of the record is not UTF-8 (0x81)");
        assertThat(read(content, CSV, Charset.forName("windows-1252")).rejected)
                .singleElement()
                .asString()
                .contains("data line 3: byte 4 of the record is not windows-1252 (0x81)");
    }

    @Test
    void textThatIsValidUtf8IsAmbiguousInACharsetOfSingleBytes() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        String text = "id,name\n1,Ann\n2,Möbel\n";

        CollectingOutput unmarked = read(text.getBytes(StandardCharsets.UTF_8), CSV, windows);
        assertThat(unmarked.values).containsExactly(ANN);
        assertThat(unmarked.rejected)
                .singleElement()
                .asString()
                .contains("data line 3", "valid UTF-8", "windows-1252", "byte order mark");
        assertThat(read(("\uFEFF" + text).getBytes(StandardCharsets.UTF_8), CSV, windows).values)
                .containsExactly(ANN, "{\"id\":\"2\",\"name\":\"Möbel\"}");
        assertThat(read("id,Größe\n1,2\n".getBytes(StandardCharsets.UTF_8), CSV, windows).rejected)
                .last()
                .asString()
                .contains("the header", "valid UTF-8");
    }

    @Test
    void aLineThatIsValidUtf8ByChanceIsReadInTheCharsetOfItsFile() throws IOException {
        Charset windows = Charset.forName("windows-1252");

        assertThat(read("CAFÉ’S\nMöbel\nCAFÉ’S\n".getBytes(windows), new TextLines(false), windows).values)
                .containsExactly("CAFÉ’S", "Möbel", "CAFÉ’S");
    }

    @Test
    void aCharsetThatCannotBeReadIsRefused() {
        assertThatThrownBy(() -> TextEncoding.charset("utf-9")).hasMessageStartingWith("charset=utf-9 is unknown");
        for (String name : List.of("IBM037", "ISO-2022-JP")) {
            assertThatThrownBy(() -> TextEncoding.charset(name))
                    .hasMessage("charset=" + name + " is not supported, because it does not contain ASCII; convert the"
                            + " files to UTF-8 first");
        }
    }

    @Test
    void aCompressedFileIsReadLikeAPlainOne() throws IOException {
        assertThat(read(gzip("id,name\r\n1,Ann\r\n2,Bob"), CSV, null).values).containsExactly(ANN, BOB);
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        members.write(gzip("one\ntw"));
        members.write(gzip("o\nthree\n"));
        assertThat(read(members.toByteArray(), new TextLines(false), null).values)
                .containsExactly("one", "two", "three");
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    void aLineThatIsTooLongIsRejectedInEveryEncoding() throws IOException {
        String lines = "one\n" + "x".repeat(600_000) + "\ntwo\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            CollectingOutput out = read(lines.getBytes(charset), new TextLines(false), charset);
            assertThat(out.values).as(charset.name()).containsExactly("one", "two");
            assertThat(out.rejected)
                    .as(charset.name())
                    .singleElement()
                    .asString()
                    .contains("data line 2: has ");
        }
    }

    @Test
    void randomTextIsTheSameInEveryEncoding() throws IOException {
        long seed = 20261223;
        Random random = new Random(seed);
        String[] pieces = {"a", ",", "\"", "\r", "é", "漢", "\uD83D\uDE00", " ", "\"\"", "x,y"};
        for (int round = 0; round < 60; round++) {
            StringBuilder text = new StringBuilder("id,name\n");
            for (int i = random.nextInt(60); i > 0; i--) {
                text.append(random.nextInt(4) == 0 ? "\n" : pieces[random.nextInt(pieces.length)]);
            }
            for (RecordFormat format : List.of(CsvLines.of(null), new TextLines(true))) {
                CollectingOutput expected = read(text.toString(), format);
                for (String name : List.of("UTF-16LE", "UTF-32BE", "GB18030")) {
                    Charset charset = TextEncoding.charset(name);
                    CollectingOutput out = read(text.toString().getBytes(charset), format, charset);
                    assertThat(out.values)
                            .as("seed %d round %d %s: %s", seed, round, name, text)
                            .isEqualTo(expected.values);
                }
            }
        }
    }

    /** See https://github.com/jcustenborder/kafka-connect-spooldir/issues/189. */
    @Test
    void anUnclosedQuoteDoesNotTakeTheFollowingRows() throws IOException {
        for (String rest : List.of("1,Ann\n2,Bob\n", "1,Ann\r\n2,Bob", "1,Ann\n2,\"Bob\"\n", "\"1\",Ann\n2,Bob\n")) {
            CollectingOutput out = read("id,name\n0,\"Eve\n" + rest, CSV);
            assertThat(out.values).containsExactly(ANN, BOB);
            assertThat(out.rejected).singleElement().asString().contains("line 2: ", "never closed [0,\"Eve]");
        }
    }

    @Test
    void theLinesOfABadFieldDoNotBecomeRows() throws IOException {
        for (String bad : List.of("0,\"a\nb,c\nd\",extra", "0,\"a\nb,c \"d\" e\"")) {
            CollectingOutput out = read("id,name\n" + bad + "\n1,Ann\n", CSV);
            assertThat(out.values).containsExactly(ANN);
            assertThat(out.rejected).hasSize(1);
        }
    }

    /** See https://github.com/redpanda-data/connect/issues/3157. */
    @Test
    void everyByteOrderMarkMayPrecedeAQuotedHeader() throws IOException {
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
            byte[] content = "\uFEFF\"id\",\"name\"\n1,Ann\n\n".getBytes(Charset.forName(charset));
            assertThat(read(content, CSV, null).values).as(charset).containsExactly(ANN);
        }
    }
}
