package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.Location;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.connect.internal.format.RowInput;
import io.splashdam.connect.internal.format.RowInput.Row;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.lines.RunOutput;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.LongSupplier;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Passes the rows of an open Parquet file to a source's output. Owned by one thread. */
public final class ParquetFile implements AutoCloseable {
    private static final int RUN_ROWS = 256;

    /** A larger row is passed on alone, which limits the memory of a run. */
    private static final int MAX_RUN_ROW_BYTES = 4 << 10;

    private final Location location;
    private final FileChannel channel;

    private final PathFields fields;
    private final JsonLines keys;
    private final int maxRecordBytes;
    private final BinaryColumns binaryColumns;
    private @Nullable RowInput input;
    private Marks marks = Marks.NONE;
    private LineHeader.@Nullable MarkedLines markedRows;

    /** The rows from {@link #row} on that have been read, but not passed on. It is empty between two reads. */
    private final LineRun run = new LineRun(RUN_ROWS);

    private long row;
    private boolean isAtEnd;
    private boolean hasPassedRow;

    /** Opens a file, to continue at a row that is counted from 1. */
    ParquetFile(Location location, PathFields fields, DataFileOptions files, long row) throws IOException {
        this.location = location;
        this.fields = fields;
        this.keys = new JsonLines(fields.format().key());
        this.maxRecordBytes = files.maxRecordBytes();
        this.binaryColumns = new BinaryColumns(files);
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
    void markWith(Marks next) {
        marks = next;
        markedRows = LineHeader.MarkedLines.ofRows(next.writer(), location.name());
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
            input = factory().open(channel, row - 1, (ParquetRows) fields.format());
        }
        long bytes = 0;
        while (bytes < maxBytes && !isAtEnd) {
            bytes += 1 + readRow(input, output, sourcePartition);
        }
        passRun(output, sourcePartition);
        return bytes;
    }

    private int readRow(RowInput rows, SourceOutput output, String sourcePartition) throws IOException {
        Row next;
        try {
            next = rows.next();
        } catch (BadFormat e) {
            passRun(output, sourcePartition);
            reject(new byte[0], e, output, sourcePartition);
            return 0;
        } catch (IOException e) {
            passRun(output, sourcePartition);
            throw e;
        }
        if (next == null) {
            isAtEnd = true;
            return 0;
        }
        if (!hasPassedRow) {
            binaryColumns.check(location.toString(), rows.binaryFields(), output);
        }
        if (!addToRun(next, output)) {
            passRun(output, sourcePartition);
            pass(next, output, sourcePartition);
        } else if (run.isFull()) {
            passRun(output, sourcePartition);
        }
        return next.json().length;
    }

    private boolean addToRun(Row next, SourceOutput output) {
        boolean isUsual = hasPassedRow
                && next.isPlain()
                && next.json().length <= Math.min(MAX_RUN_ROW_BYTES, maxRecordBytes)
                && fields.isEmpty();
        if (!isUsual || markedRows == null || !(marks.nextId() instanceof LongSupplier ids)) {
            return false;
        }
        if (run.count() == 0) {
            if (!(output instanceof RunOutput runs && runs.takesRuns())) {
                return false;
            }
            run.begin(markedRows, ids.getAsLong(), row);
        }
        run.addCopy(next.json(), 0, next.json().length, next.keyAt(), next.keyBytes());
        return true;
    }

    private void passRun(SourceOutput output, String sourcePartition) {
        try {
            if (run.count() > 0 && output instanceof RunOutput runs && runs.offerAll(sourcePartition, run)) {
                row += run.count();
                return;
            }
            for (int i = 0; i < run.count(); i++) {
                offer(new Parsed(run.copyOfKey(i), run.copyOfValue(i)), output, sourcePartition);
            }
        } finally {
            run.clear();
        }
    }

    private void pass(Row next, SourceOutput output, String sourcePartition) {
        byte[] json = next.json();
        try {
            if (json.length > maxRecordBytes) {
                throw new BadFormat("has " + json.length + " bytes, more than max.record.bytes=" + maxRecordBytes);
            }
            Parsed parsed = next.isPlain() ? new Parsed(next.key(), json) : keys.parse(json, List.of());
            offer(fields.addTo(Objects.requireNonNull(parsed)), output, sourcePartition);
        } catch (BadFormat e) {
            reject(json, e, output, sourcePartition);
        }
    }

    private void offer(Parsed parsed, SourceOutput output, String sourcePartition) {
        Header origin = LineHeader.ofRow(LineHeader.marked(marks.next(), location.name()), row, !hasPassedRow);
        hasPassedRow = true;
        output.offer(
                sourcePartition, SourceRecord.of(parsed.key(), parsed.value()).with(origin), this::place);
        row++;
    }

    private void reject(byte[] json, BadFormat failure, SourceOutput output, String sourcePartition) {
        output.reject(sourcePartition, place(), json, String.valueOf(failure.getMessage()));
        row++;
    }

    String place() {
        return location + " row " + row;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
