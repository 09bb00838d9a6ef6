package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.read.Marks;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads a data file as one record. */
final class WholeFileReader implements DataFileReader {
    private final DataFileOptions files;
    private final DataFile file;
    private final boolean isComplete;
    private final Marks marks;
    private FilePosition position;

    /** @param isComplete false if the file may still grow. It is then not read */
    WholeFileReader(DataFileOptions files, DataFile file, FilePosition from, boolean isComplete, Marks marks) {
        this.files = files;
        this.file = file;
        this.position = from;
        this.isComplete = isComplete;
        this.marks = marks;
    }

    @Override
    public Result read(SourceOutput output, long maxBytes) throws IOException {
        if (!isComplete) {
            return Result.UNFINISHED;
        }
        boolean fits = file.size() <= files.maxRecordBytes();
        byte[] value = new byte[fits ? (int) file.size() : 0];
        Content content;
        try (TextFile stored = TextFile.openRaw(file.location())) {
            stored.read(ByteBuffer.wrap(value), 0);
            content = Content.stored(file, file.size());
        } catch (RetriableFailure e) {
            return Result.CHANGED;
        }
        if (file.hasChanged()) {
            return Result.CHANGED;
        }
        if (fits) {
            byte[] key = file.location().name().getBytes(UTF_8);
            output.offer(file.name(), SourceRecord.of(key, value).with(LineHeader.ofMark(marks.next())), file::name);
        } else {
            String reason = "has " + file.size() + " bytes, more than max.record.bytes=" + files.maxRecordBytes();
            output.reject(file.name(), file.name(), value, reason);
        }
        position = position.advancedTo(content, 2, true);
        return Result.END;
    }

    @Override
    public FilePosition position() {
        return position;
    }

    @Override
    public void close() {}
}
