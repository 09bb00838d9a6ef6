package io.splashdam.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.Soak;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.UnavailableException;
import io.splashdam.broker.storage.Upload;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.WholeFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(900)
class BucketSourceIT {
    private final S3Server server = S3Server.shared();
    private final BucketLocation bucket = server.newBucket();
    private final CollectingOutput output = new CollectingOutput();

    @TempDir
    Path temp;

    private void put(String key, String content) throws IOException {
        bucket.resolve(key).write(content.getBytes(UTF_8));
    }

    private void run(DataFiles files) throws IOException {
        run(TestSource.of(files));
    }

    private void run(TestSource connector) throws IOException {
        try (var source = connector.once().open(output)) {
            while (!source.isExhausted()) {
                source.poll(output, 1 << 20);
                source.onCommitted();
            }
        }
    }

    @Test
    void allFormatsAreReadWithTheFieldsOfTheirFolders() throws Exception {
        put("in/region=north/a.csv", "id\n1");
        put("in/_SUCCESS", "");
        put("in/.hidden/b.csv", "id\n9\n");
        put("in/c.json", "{\"id\":2}\n");
        try (Upload upload = bucket.resolve("in/d.csv.gz").create()) {
            var gzip = new GZIPOutputStream(upload);
            gzip.write("id\n3\n".getBytes(UTF_8));
            gzip.finish();
            upload.publish();
        }
        duckDb("COPY (SELECT 4 AS id) TO '" + temp.resolve("e.parquet") + "'");
        Location.of(temp.resolve("e.parquet")).copyTo(bucket.resolve("in/e.parquet"));
        put("in/f.bin", "whole");

        run(DataFiles.feed(bucket + "/in/**/*.csv*").as(CsvLines.of("id")));
        run(DataFiles.feed(Path.of(bucket + "/in/c.json")).as(new JsonLines("id")));
        run(DataFiles.feed(bucket + "/in/*.parquet").as(ParquetRows.of("id")));
        run(DataFiles.feed(bucket + "/in/*.bin").as(new WholeFiles()));

        assertThat(output.values)
                .containsExactly(
                        "{\"id\":\"3\"}", "{\"id\":\"1\",\"region\":\"north\"}", "{\"id\":2}", "{\"id\":4}", "whole");
        assertThat(Path.of("s3:")).doesNotExist();
    }

    static void duckDb(String statement) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:")) {
            connection.createStatement().execute(statement);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("scaled")
    void anUnchangedStartOnlyLists(boolean isTable) throws IOException {
        int count = Soak.size(10_000, 20);
        for (int i = 0; i < count; i++) {
            put("in/day=" + i % 100 + "/" + i + ".csv", "id\n" + i + "\n");
        }
        TestSource events =
                TestSource.of(DataFiles.mirror(bucket + "/in/**/*.csv").as(CsvLines.of("id")));
        TestSource source = isTable ? events.asTable() : events;
        run(source);
        put("in/day=0/0.csv", "id\n0\n");
        server.relay().takeRequests();

        assertThat(source.review(output.offsets).edits()).isEmpty();
        run(source);

        List<String> requests = server.relay().takeRequests();
        System.out.println("an unchanged start with " + count + " objects: " + requests.size() + " requests");
        assertThat(requests)
                .allMatch(request -> request.contains("list-type=2"))
                .hasSizeLessThanOrEqualTo(3 * (count / 1000 + 1));
        assertThat(output.values).hasSize(count);
    }

    @Test
    void anOverwrittenObjectOfAFeedDeliversItsNewRecords() throws IOException {
        DataFiles files = DataFiles.feed(bucket + "/export.txt").identifiedBy("*");
        put("export.txt", "a\nb\n");
        run(files);

        put("export.txt", "b\nc\n");
        run(files);

        assertThat(output.values).containsExactly("a", "b", "c");
    }

    @Test
    void aMirrorRecognizesRenamedAndEditedObjects() throws IOException {
        DataFiles files = DataFiles.mirror(bucket + "/in");
        put("in/a", "1\n");
        put("in/b", "2\n");
        run(files);

        bucket.resolve("in/a").moveTo(bucket.resolve("in/c"));
        put("in/b", "3\n");

        assertThat(TestSource.of(files).review(output.offsets).edits()).containsExactly(bucket + "/in/b was edited");
    }

    @Test
    void aFeedMovesItsObjects() throws IOException {
        DataFiles files =
                DataFiles.feed(bucket + "/in").movingTo(bucket + "/in/done").withoutIds();
        put("in/a.txt", "first");
        run(files);
        put("in/a.txt", "second");
        long uploadedMs = bucket.resolve("in/a.txt").writtenMs();
        run(files);
        await().until(() -> {
            put("in/a.txt", "second");
            return bucket.resolve("in/a.txt").writtenMs() > uploadedMs + 1000;
        });
        run(files);

        assertThat(output.values).containsExactly("first", "second", "second");
        assertThat(S3Server.objects(bucket, ".*"))
                .containsOnlyKeys("in/done/a.txt", "in/done/a.txt.1", "in/done/a.txt.2");
        assertThatThrownBy(() -> files.movingTo("done")).hasMessageContaining("expected a folder in a bucket");
    }

    @Test
    void anUnavailableBucketDeletesNoRow() throws IOException {
        TestSource table = TestSource.of(DataFiles.mirror(bucket + "/in").as(CsvLines.of("id")))
                .asTable();
        put("in/a.csv", "id\n1\n");
        put("in/b.csv", "id\n2\n");
        run(table);
        put("in/b.csv", "id\n2\n3\n");

        server.relay().setGate(request -> request.contains("b.csv") ? 503 : Relay.Gate.PASS);
        assertThatThrownBy(() -> run(table)).isInstanceOf(UnavailableException.class);
        server.relay().setAvailable(true);
        run(table);

        assertThat(output.keys).containsExactly("1", "2", "3");
    }
}
