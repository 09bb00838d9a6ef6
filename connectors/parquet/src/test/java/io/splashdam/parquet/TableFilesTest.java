package io.splashdam.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector.Context;
import io.splashdam.pipeline.connector.SinkRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the types and values that DuckDB finds in the files. */
class TableFilesTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    @TempDir
    Path directory;

    private FileSink sink;
    private String files;
    private Map<String, FieldType> schema = Map.of();
    private long offset;

    @BeforeEach
    void describeSink() {
        sink = FileSink.into(directory).as(Format.PARQUET);
        files = "'" + directory + "/**/*.parquet'";
    }

    /** Opens the sink again, and writes one file. */
    private void write(String... values) throws Exception {
        List<SinkRecord> records = new ArrayList<>();
        for (String value : values) {
            records.add(new SinkRecord(PARTITION, offset++, 0, null, value.getBytes(UTF_8), List.of(), "", schema));
        }
        try (Sink open = sink.open(new Context("app-out", List.of(PARTITION), Map.of(), Map.of()))) {
            open.write(records, Map.of(PARTITION, offset));
        }
    }

    private void writeValues(String values) throws Exception {
        write(("{\"v\":" + values.replace(" & ", "}\n{\"v\":") + "}").split("\n"));
    }

    private String values() throws Exception {
        return String.join(" & ", DuckDb.rows("FROM " + files));
    }

    @Test
    void hadoopIsNotOnTheClassPath() {
        assertThatThrownBy(() -> Class.forName("org.apache.hadoop.conf.Configuration"))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            true & null; BOOLEAN; true & null
            null & -9223372036854775808; BIGINT; null & -9223372036854775808
            5 & -12345678901234567890; DECIMAL(38,0); 5 & -12345678901234567890
            5 & 5.5; DOUBLE; 5.0 & 5.5
            5.0 & "NaN" & -0.0 & 2.0E-300; DOUBLE; 5.0 & nan & -0.0 & 2e-300
            9007199254740993 & 0.5; DECIMAL(38,18); 9007199254740993.000000000000000000 & 0.500000000000000000
            0.12345678901234567890123 & 1e999999999; VARCHAR; 0.12345678901234567890123 & 1e999999999
            "007" & "5"; VARCHAR; 007 & 5
            "a" & 1.10 & true & "😀"; VARCHAR; a & 1.10 & true & 😀
            "1969-12-31"; DATE; 1969-12-31
            "2027-01-02" & "2027-02-30"; VARCHAR; 2027-01-02 & 2027-02-30
            "9999-12-31T23:59:59.999999Z"; TIMESTAMP WITH TIME ZONE; 9999-12-31 23:59:59.999999+00
            "2027-01-02T10:00:00+02:00"; VARCHAR; 2027-01-02T10:00:00+02:00
            "2027-01-02T10:00" & "1969-12-31T23:59:59.999999999"; TIMESTAMP_NS; 2027-01-02 10:00:00 & 1969-12-31 23:59:59.999999999
            {"a":[1.10, "}"]} & [] & "x"; JSON; {"a":[1.10, "}"]} & [] & "x"
            null; VARCHAR; null
            """)
    void aColumnGetsTheFirstTypeThatHoldsAllItsValues(String written, String type, String read) throws Exception {
        writeValues(written);

        assertThat(DuckDb.columns(files)).isEqualTo("v " + type);
        assertThat(values()).isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            int; "5" & "" & 6.0; INTEGER; 5 & null & 6
            float; 0.1; FLOAT; 0.1
            decimal(10,2); "-19.9" & 0 & 1E+3; DECIMAL(10,2); -19.90 & 0.00 & 1000.00
            decimal(50,2); 1.5; VARCHAR; 1.5
            text; "2027-01-02" & {"a":1}; VARCHAR; 2027-01-02 & {"a":1}
            bytes; "\\\\x00ff"; BLOB; \\x00\\xFF
            time; "10:00" & "23:59:59.5"; TIME; 10:00:00 & 23:59:59.5
            timestamptz; "2027-01-02 10:00:00+02:00"; TIMESTAMP WITH TIME ZONE; 2027-01-02 08:00:00+00
            """)
    void aDeclaredTypeAlsoReadsTexts(String declared, String written, String type, String read) throws Exception {
        sink = sink.withType("v", declared);

        writeValues(written);

        assertThat(DuckDb.columns(files)).isEqualTo("v " + type);
        assertThat(values()).isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            5.5; 5; 5.5 & 5.0
            5; null; 5 & null
            null; 5.50; null & 5.50
            "x"; "2027-01-02"; x & 2027-01-02
            """)
    void laterFilesKeepTheTypes(String first, String second, String read) throws Exception {
        writeValues(first);
        writeValues(second);

        assertThat(values()).isEqualTo(read);
        assertThat(DuckDb.rows(
                        "SELECT DISTINCT type, converted_type FROM parquet_schema(" + files + ") WHERE name = 'v'"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            5; 5.5; double
            5; "007"; text
            5; 12345678901234567890; decimal(38,0)
            5.5; 9007199254740993; long
            "2027-01-02"; "soon"; text
            """)
    void aValueThatAReaderWouldChangeIsRejected(String first, String second, String remedy) throws Exception {
        writeValues(first);

        RejectedRecords failure = catchThrowableOfType(RejectedRecords.class, () -> writeValues(second));

        assertThat(failure.reasons().values()).singleElement().asString().contains(second, "types=v:" + remedy);
        sink = sink.withType("v", remedy);
        writeValues(second);
        assertThat(DuckDb.rows("SELECT count(v) FROM read_parquet(" + files + ", union_by_name = true)"))
                .containsExactly("2");
    }

    @Test
    void nanosecondsAreKeptWhenTheyAppear() throws Exception {
        writeValues("\"2027-01-02T10:00:00Z\"");
        writeValues("\"2027-01-02T10:00:00.123456789Z\"");

        files = "read_parquet(" + files + ", union_by_name = true)";
        assertThat(values()).isEqualTo("2027-01-02 10:00:00+00 & 2027-01-02 10:00:00.123456789+00");
    }

    @Test
    void aNewVersionOfASchemaAddsAndWidensColumns() throws Exception {
        schema = Map.of("id", FieldType.parse("int"), "due", FieldType.parse("date"));
        write("{\"id\":1,\"due\":null}");
        schema = Map.of("id", FieldType.parse("long"), "paid", FieldType.parse("boolean"));
        write("{\"paid\":null,\"id\":3000000000}");

        files = "read_parquet(" + files + ", union_by_name = true)";
        assertThat(DuckDb.columns(files)).isEqualTo("id BIGINT, due DATE, paid BOOLEAN");
        assertThat(values()).isEqualTo("1|null|null & 3000000000|null|null");
    }

    @Test
    void csvKeepsTextsAndLeavesNoTypesForParquet() throws Exception {
        sink = sink.as(Format.CSV);
        write("{\"id\":1,\"v\":\"a,\\\"b\\\"\\r\\nc\"}", "{\"id\":2,\"v\":\"\"}", "{\"id\":3}");
        sink = sink.as(Format.PARQUET);
        write("{\"id\":4}");

        assertThat(DuckDb.rows("FROM read_csv('" + directory + "/*.csv', allow_quoted_nulls = false)"))
                .containsExactly("1|a,\"b\"\r\nc", "2|", "3|null");
        assertThat(DuckDb.columns(files)).isEqualTo("id BIGINT");
    }
}
