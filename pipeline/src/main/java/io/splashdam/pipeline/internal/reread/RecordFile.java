package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Holds the keys, values and headers of many records in a temporary file. All of them are written before the first are read. Used by one thread. */
public final class RecordFile implements AutoCloseable {

    private final FileChannel file;
    private final DataOutputStream out;
    private final ByteArrayOutputStream entry = new ByteArrayOutputStream();
    private long size;

    public RecordFile() throws IOException {
        this.file = FileChannel.open(
                Files.createTempFile("splashdam-records", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    }

    /** Returns the position from which {@link #read} gets the key, the value and the headers of a record. */
    public long write(SourceRecord record) {
        try {
            entry.reset();
            var fields = new DataOutputStream(entry);
            writeField(record.key(), fields);
            writeField(record.value(), fields);
            for (Header header : record.headers()) {
                writeField(header.key().getBytes(StandardCharsets.UTF_8), fields);
                writeField(header.value(), fields);
            }
            out.writeInt(entry.size());
            entry.writeTo(out);
            long position = size;
            size += Integer.BYTES + entry.size();
            return position;
        } catch (IOException e) {
            throw new UncheckedIOException("a temporary file cannot be written: " + e.getMessage(), e);
        }
    }

    private static void writeField(byte @Nullable [] bytes, DataOutputStream fields) throws IOException {
        fields.writeInt(bytes == null ? -1 : bytes.length);
        if (bytes != null) {
            fields.write(bytes);
        }
    }

    /** Returns a record in the place of another, with the key, the value and the headers that have been written. */
    public SourceRecord read(long position, SourceRecord place) {
        try {
            out.flush();
            ByteBuffer fields = bytesAt(
                    position + Integer.BYTES, bytesAt(position, Integer.BYTES).getInt());
            byte[] key = readField(fields);
            byte[] value = readField(fields);
            List<Header> headers = new ArrayList<>();
            while (fields.hasRemaining()) {
                String name = new String(Objects.requireNonNull(readField(fields)), StandardCharsets.UTF_8);
                headers.add(new RecordHeader(name, readField(fields)));
            }
            return new SourceRecord(place.partition(), place.timestampMs(), key, value, headers);
        } catch (IOException e) {
            throw new UncheckedIOException("a temporary file cannot be read: " + e.getMessage(), e);
        }
    }

    private ByteBuffer bytesAt(long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new IllegalStateException("Expected a record at " + position + ", but the file has ended");
            }
        }
        return bytes.flip();
    }

    private static byte @Nullable [] readField(ByteBuffer fields) {
        int length = fields.getInt();
        if (length < 0) {
            return null;
        }
        byte[] bytes = new byte[length];
        fields.get(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
