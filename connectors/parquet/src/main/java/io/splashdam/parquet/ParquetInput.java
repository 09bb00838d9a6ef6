package io.splashdam.parquet;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.format.RowInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReadStore;
import org.apache.parquet.column.impl.ColumnReadStoreImpl;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.format.Util;
import org.apache.parquet.format.converter.ParquetMetadataConverter;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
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
    private final @Nullable String createdBy;
    private final RowJson json;
    private final Iterator<BlockMetaData> groups;
    private final Set<List<String>> binaryFields = new LinkedHashSet<>();
    private @Nullable Field rows;
    private long rowsLeftInGroup;
    private long rowsToSkip;

    /** Provides the service. */
    public static final class Factory implements RowInput.Factory {
        @Override
        public RowInput open(FileChannel file, long skippedRows, ParquetRows format) throws IOException {
            try {
                return new ParquetInput(file, footer(file), skippedRows, format);
            } catch (RuntimeException e) {
                throw failure(e);
            }
        }
    }

    private ParquetInput(FileChannel file, ParquetMetadata footer, long skippedRows, ParquetRows format) {
        this.file = file;
        this.schema = footer.getFileMetaData().getSchema();
        this.readsBinaryAsString = format.readsBinaryAsString();
        this.createdBy = footer.getFileMetaData().getCreatedBy();
        this.json = new RowJson(schema, format.key());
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
    public @Nullable Row next() throws IOException, BadFormat {
        try {
            while (rowsLeftInGroup == 0 && groups.hasNext()) {
                begin(groups.next());
            }
            if (rows == null || rowsLeftInGroup == 0) {
                return null;
            }
            read(rows);
        } catch (RuntimeException e) {
            throw failure(e);
        }
        return json.finish();
    }

    @Override
    public Set<List<String>> binaryFields() {
        return binaryFields;
    }

    private void read(Field root) {
        rowsLeftInGroup--;
        json.begin();
        root.writeValue();
    }

    private void begin(BlockMetaData group) {
        if (rowsToSkip >= group.getRowCount()) {
            rowsToSkip -= group.getRowCount();
            return;
        }
        // The store requires a converter, but calls none.
        var unused = new GroupRecordConverter(schema).getRootConverter();
        var store = new ColumnReadStoreImpl(new Pages(file, group), unused, schema, createdBy);
        Field root = Field.root(schema, place -> column(store, place), json);
        rows = root;
        for (rowsLeftInGroup = group.getRowCount(); rowsToSkip > 0; rowsToSkip--) {
            read(root);
        }
    }

    private Column column(ColumnReadStore store, Field.Place place) {
        ColumnDescriptor column = schema.getColumnDescription(place.path().toArray(String[]::new));
        PrimitiveType type = column.getPrimitiveType();
        boolean isBare =
                type.getPrimitiveTypeName() == PrimitiveTypeName.BINARY && type.getLogicalTypeAnnotation() == null;
        if (isBare && readsBinaryAsString) {
            type = type.withLogicalTypeAnnotation(LogicalTypeAnnotation.stringType());
        } else if (isBare) {
            binaryFields.add(place.field());
        }
        return new Column(store.getColumnReader(column), type, json);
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
