package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Provides the bytes that the process has read from disks and written to them. Only Linux reports them. */
public final class DiskMetrics implements MetricSource {
    private static final Path COUNTERS = Path.of("/proc/self/io");

    @Override
    public void writeTo(MetricPage page) {
        Family read = page.gauge(
                "kafka_server_kafkaserver_linux_disk_read_bytes",
                "Bytes that the process has read from disks, without the page cache (linux-disk-read-bytes).");
        Family written = page.gauge(
                "kafka_server_kafkaserver_linux_disk_write_bytes",
                "Bytes that the process has written to disks (linux-disk-write-bytes).");
        for (String line : counters()) {
            String[] nameAndValue = line.split(": ", 2);
            if (nameAndValue[0].equals("read_bytes")) {
                read.add(Long.parseLong(nameAndValue[1]));
            } else if (nameAndValue[0].equals("write_bytes")) {
                written.add(Long.parseLong(nameAndValue[1]));
            }
        }
    }

    private static List<String> counters() {
        try {
            return Files.readAllLines(COUNTERS);
        } catch (IOException notOnThisSystem) {
            return List.of();
        }
    }
}
