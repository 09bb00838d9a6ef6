package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.Location;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.format.RowInput;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Passes the rows of an open Parquet file to a source's output. Owned by one thread. */
public final class ParquetFile implements AutoCloseable {
    private final Location location;
    private final FileChannel channel;

    private final PathFields fields;
    private final JsonLines keys;
    private final int maxRecordBytes;
    private @Nullable RowInput input;
    private Supplier<String> marks = () -> "";
    private long row;
    private boolean isAtEnd;
    private boolean hasPassedRow;

    /** Opens a file, to continue at a row that is counted from 1. */
    ParquetFile(Location location, PathFields fields, int maxRecordBytes, long row) throws IOException {
        this.location = location;
        this.fields = fields;
        this.keys = new JsonLines(fields.format().key());
        this.maxRecordBytes = maxRecordBytes;
        this.row = row;
        this.channel = TextFile.access(location, location::openOnDisk);
    }

    /** Loads the optional module that reads Parquet. */
    public static RowInput.Factory factory() throws IOException {
        return ServiceLoader.load(RowInput.Factory.class, ParquetFile.class.getClassLoader())
                .findFirst()
                .orElseThrow(
                        () -> new IOException("format=parquet requires the dependency io.splashdam:splashdam-parquet"));
    }

    /** Lets each record have a mark in its {@link LineHeader}. */
    void markWith(Supplier<String> next) {
        marks = next;
    }

    /** Returns the next row, counted from 1. */
    long row() {
        return row;
    }

    /** Reads at most {@code maxBytes} of the file as it is stored. */
    Content content(long maxBytes) throws IOException {
        return Content.of(TextFile.ofRaw(location, channel), maxBytes);
    }

    boolean isAtEnd() {
        return isAtEnd;
    }

    /**
     * Passes rows to {@code output} until about {@code maxBytes} were read or the file ends. Returns their bytes.
     *
     * @throws RowInput.Damaged if the file cannot be read from {@link #row} on
     */
    long read(SourceOutput output, String sourcePartition, long maxBytes) throws IOException {
        if (input == null) {
            input = factory()
                    .open(channel, row - 1, fields.format() instanceof ParquetRows rows && rows.readsBinaryAsString());
        }
        long bytes = 0;
        while (bytes < maxBytes && !isAtEnd) {
            bytes += 1 + readRow(input, output, sourcePartition);
        }
        return bytes;
    }

    private int readRow(RowInput rows, SourceOutput output, String sourcePartition) throws IOException {
        byte[] json = new byte[0];
        try {
            byte[] next = rows.next();
            if (next == null) {
                isAtEnd = true;
                return 0;
            }
            json = next;
            if (json.length > maxRecordBytes) {
                throw new BadFormat("has " + json.length + " bytes, more than max.record.bytes=" + maxRecordBytes);
            }
            Parsed parsed = fields.addTo(Objects.requireNonNull(keys.parse(json, List.of())));
            Header origin = LineHeader.ofRow(LineHeader.marked(marks.get(), location.name()), row, !hasPassedRow);
            hasPassedRow = true;
            output.offer(
                    sourcePartition,
                    SourceRecord.of(parsed.key(), parsed.value()).with(origin),
                    this::place);
        } catch (BadFormat e) {
            output.reject(sourcePartition, place(), json, String.valueOf(e.getMessage()));
        }
        row++;
        return json.length;
    }

    String place() {
        return location + " row " + row;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
