package io.splashdam.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.Embedded;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Prints how long a pipeline needs to copy a large object to a topic, beside the same file on the disk. */
@Tag("soak")
class ReadingSpeedIT {
    private static final int ROWS = Integer.getInteger("speed.rows", Soak.size(4_000_000, 10_000));
    private static final int RUNS = 4;

    private final S3Server server = S3Server.shared();
    private final BucketLocation bucket = server.newBucket();

    @TempDir
    Path temp;

    @AfterEach
    void useRelay() {
        server.useRelay(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "parquet"})
    void aLargeObjectHasTheRowsOfItsFile(String format) throws Exception {
        server.useRelay(false);
        Location file = Location.of(temp.resolve("orders." + format));
        BucketSourceIT.duckDb(
                "COPY (SELECT range AS id, md5(range::VARCHAR) AS customer, range % 997 AS cents, 'item ' || range % 50 AS item FROM range("
                        + ROWS + ")) TO '" + file + "'");
        file.copyTo(bucket.resolve(file.name()));

        for (int run = 0; run < RUNS; run++) {
            System.out.printf(
                    "%s, %d MB: disk %s, bucket %s%n",
                    format, file.stamp().size() / 1_000_000, measure(file), measure(bucket.resolve(file.name())));
        }
    }

    private String measure(Location file) throws Exception {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        DataFiles files = DataFiles.feed(file.toString())
                .as(file.name().endsWith("csv") ? CsvLines.of("id") : ParquetRows.of("id"));
        Path data = Files.createTempDirectory(temp, "data");
        try (Splashdam log = Splashdam.open(data);
                Pipeline pipeline =
                        Pipeline.builder("copy").source("orders", files).build(Embedded.on(log))) {
            long startNs = System.nanoTime();
            long startCpuNs = system.getProcessCpuTime();
            pipeline.run();
            assertThat(pipeline.status("orders").records()).isEqualTo(ROWS);
            return (System.nanoTime() - startNs) / 1_000_000 + " ms (CPU "
                    + (system.getProcessCpuTime() - startCpuNs) / 1_000_000 + " ms)";
        } finally {
            DurableFiles.deleteTree(data);
        }
    }
}
