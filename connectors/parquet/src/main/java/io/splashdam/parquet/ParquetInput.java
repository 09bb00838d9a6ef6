package io.splashdam.parquet;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.format.RowInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Iterator;
import java.util.Objects;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.MessageColumnIO;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Reads the row groups of a file with Parquet's decoders. Parquet's own {@code ParquetFileReader} cannot be used, because
 * its options load classes of Hadoop.
 *
 * <pre>
 *   PAR1 ( row group )* footer footer-length:4 PAR1
 * </pre>
 */
public final class ParquetInput implements RowInput {
    private static final String MAGIC = "PAR1";
    private static final int TAIL_BYTES = Integer.BYTES + MAGIC.length();

    private final FileChannel file;
    private final MessageType schema;
    private final boolean readsBinaryAsString;
    private final MessageColumnIO columns;
    private final Iterator<BlockMetaData> groups;
    private @Nullable RecordReader<Group> rows;
    private long rowsLeftInGroup;
    private long rowsToSkip;

    /** Provides the service. */
    public static final class Factory implements RowInput.Factory {
        @Override
        public RowInput open(FileChannel file, long skippedRows, boolean readsBinaryAsString) throws IOException {
            try {
                return new ParquetInput(file, footer(file), skippedRows, readsBinaryAsString);
            } catch (RuntimeException e) {
                throw failure(e);
            }
        }
    }

    private ParquetInput(FileChannel file, ParquetMetadata footer, long skippedRows, boolean readsBinaryAsString) {
        this.readsBinaryAsString = readsBinaryAsString;
        this.file = file;
        this.schema = footer.getFileMetaData().getSchema();
        this.columns = new ColumnIOFactory(footer.getFileMetaData().getCreatedBy()).getColumnIO(schema);
        this.groups = footer.getBlocks().iterator();
        this.rowsToSkip = skippedRows;
    }

    private static ParquetMetadata footer(FileChannel file) throws IOException {
        long size = file.size();
        String head = new String(Pages.read(file, 0, (int) Math.min(size, MAGIC.length())), US_ASCII);
        if (!MAGIC.startsWith(head)) {
            throw new Damaged("is not a Parquet file, or it is encrypted", false, null);
        }
        byte[] tail = size < TAIL_BYTES ? new byte[TAIL_BYTES] : Pages.read(file, size - TAIL_BYTES, TAIL_BYTES);
        if (!new String(tail, US_ASCII).endsWith(MAGIC)) {
            throw new Damaged("is not a complete Parquet file", true, null);
        }
        int length = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt();
        byte[] footer = Pages.read(file, size - TAIL_BYTES - length, length);
        try {
            return new ParquetMetadataConverter()
                    .fromParquetMetadata(Util.readFileMetaData(new ByteArrayInputStream(footer)));
        } catch (IOException e) {
            throw new Damaged("has a damaged footer", false, e);
        }
    }

    @Override
    public byte @Nullable [] next() throws IOException, BadFormat {
        Group row;
        try {
            row = nextRow();
        } catch (RuntimeException e) {
            throw failure(e);
        }
        return row == null ? null : RowJson.of(row, readsBinaryAsString);
    }

    private @Nullable Group nextRow() {
        while (rowsLeftInGroup == 0 && groups.hasNext()) {
            begin(groups.next());
        }
        if (rows == null || rowsLeftInGroup == 0) {
            return null;
        }
        rowsLeftInGroup--;
        return rows.read();
    }

    private void begin(BlockMetaData group) {
        if (rowsToSkip >= group.getRowCount()) {
            rowsToSkip -= group.getRowCount();
            return;
        }
        rows = columns.getRecordReader(new Pages(file, group), new GroupRecordConverter(schema));
        rowsLeftInGroup = group.getRowCount() - rowsToSkip;
        for (; rowsToSkip > 0; rowsToSkip--) {
            rows.read();
        }
    }

    /** Parquet reports damage with many unchecked exceptions. A failure of the disk says nothing about the file. */
    private static IOException failure(RuntimeException thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof UncheckedIOException unchecked) {
                return Objects.requireNonNull(unchecked.getCause());
            }
        }
        return new Damaged("is damaged: " + thrown.toString().replaceAll("\\s+", " "), false, thrown);
    }
}
