package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.storage.UnavailableException;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.migration.FormerSavepoint;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.log.RowReceiver;
import io.splashdam.streams.engine.operator.Row;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Stores records and their {@link Manifest} in files. Used by one thread.
 *
 * <pre>
 *   records    ( length:4 ( partition:4 timestamp:8 headers key value )* )*      the last four as in {@link Row#write}
 *   manifest   "splashdam savepoint VERSION", the CRC-32C of the rest, and JSON, separated by line breaks
 * </pre>
 */
abstract class Archive {
    static final String MANIFEST = "manifest";
    static final int BLOCK_BYTES = 256 << 10;
    private static final String TITLE = "splashdam savepoint ";

    /** Returns the name of the next file of records. */
    abstract String nextName();

    /** Creates a file, which is durable when it has been closed. */
    abstract OutputStream create(String name) throws IOException;

    abstract InputStream open(String name) throws IOException;

    /** Stores the records that a source passes to its argument. */
    Manifest.RecordFile write(Consumer<RowReceiver> source) {
        String name = nextName();
        CRC32C checksum = new CRC32C();
        long[] records = {0};
        ByteSink block = new ByteSink(2 * BLOCK_BYTES);
        try (var file = new DataOutputStream(new CheckedOutputStream(create(name), checksum))) {
            source.accept((partition, offset, row) -> {
                records[0]++;
                block.writeInt(partition);
                row.write(block);
                if (block.size() >= BLOCK_BYTES) {
                    flush(block, file);
                }
            });
            flush(block, file);
        } catch (IOException e) {
            throw unwritable(e);
        }
        return new Manifest.RecordFile(name, records[0], checksum.getValue());
    }

    private void flush(ByteSink block, DataOutputStream file) {
        try {
            file.writeInt(block.size());
            file.write(block.array(), 0, block.size());
            block.clear();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Passes on the records of a verified file, with their indexes in the file as offsets. */
    void read(Manifest.RecordFile saved, RowReceiver receiver) {
        Row row = Row.reusable();
        try (var file = new DataInputStream(open(saved.file()))) {
            for (long index = 0; index < saved.records(); ) {
                ByteBuffer block = ByteBuffer.allocate(file.readInt());
                file.readFully(block.array());
                while (block.hasRemaining()) {
                    int partition = block.getInt();
                    receiver.accept(partition, index++, row.read(block));
                }
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Writes the manifest, which makes the archive complete. */
    void complete(Manifest manifest) {
        String json = Journal.JSON.valueToTree(manifest).toPrettyString();
        try (OutputStream file = create(MANIFEST)) {
            file.write((TITLE + FormatVersion.SAVEPOINT.current() + "\n" + checksum(json) + "\n" + json)
                    .getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Checks all files, and returns the manifest. */
    Manifest verify() {
        try (InputStream file = open(MANIFEST)) {
            String[] lines = new String(file.readAllBytes(), StandardCharsets.UTF_8).split("\n", 3);
            if (lines.length < 3 || !lines[0].startsWith(TITLE) || !lines[1].equals(checksum(lines[2]))) {
                throw damaged("its manifest does not match its checksum");
            }
            String version = lines[0].substring(TITLE.length());
            FormatVersion.SAVEPOINT.check(toString(), version, text -> new PipelineException(Reason.FAILED, text));
            Manifest manifest = Journal.JSON.readValue(FormerSavepoint.manifest(version, lines[2]), Manifest.class);
            for (Manifest.RecordFile saved : manifest.recordFiles().toList()) {
                try (var records = new CheckedInputStream(open(saved.file()), new CRC32C())) {
                    records.transferTo(OutputStream.nullOutputStream());
                    if (records.getChecksum().getValue() != saved.checksum()) {
                        throw damaged(saved.file() + " does not match its checksum");
                    }
                }
            }
            return manifest;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static String checksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }

    private PipelineException damaged(String problem) {
        return new PipelineException(
                Reason.FAILED, this + " is damaged or incomplete: " + problem + "; use an intact savepoint");
    }

    PipelineException unreadable(IOException cause) {
        return cause instanceof UnavailableException
                ? new PipelineException(
                        Reason.FAILED,
                        this + " cannot be read now: " + cause.getMessage() + "; repeat the command",
                        cause)
                : damaged(FailureText.of(cause));
    }

    PipelineException unwritable(IOException cause) {
        return new PipelineException(Reason.FAILED, this + " cannot be written: " + FailureText.of(cause), cause);
    }
}
