package io.splashdam.parquet;

import com.github.luben.zstd.Zstd;
import io.splashdam.connect.internal.format.RowValues;
import io.splashdam.connect.internal.format.RowWriter;
import io.splashdam.pipeline.connector.FieldType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;

/** Opens Parquet's writer with a configuration, a file and a codec that need no class of Hadoop. */
public final class ParquetFiles implements RowWriter.Factory {
    /** A row group is held in the heap until it is complete. */
    private static final long MAX_ROW_GROUP_BYTES = 16 << 20;

    @Override
    public RowWriter open(OutputStream file, Map<String, FieldType> columns) throws IOException {
        ParquetWriter<RowValues> writer = new Builder(new Output(file), new Rows(columns))
                .withConf(new PlainParquetConfiguration())
                .withCodecFactory(new Zstandard())
                .withCompressionCodec(CompressionCodecName.ZSTD)
                .withRowGroupSize(MAX_ROW_GROUP_BYTES)
                .withMinRowCountForPageSizeCheck(10)
                .build();
        return new RowWriter() {
            @Override
            public void write(RowValues row) throws IOException {
                writer.write(row);
            }

            @Override
            public void close() throws IOException {
                writer.close();
            }
        };
    }

    private static final class Builder extends ParquetWriter.Builder<RowValues, Builder> {
        private final Rows rows;

        Builder(OutputFile file, Rows rows) {
            super(file);
            this.rows = rows;
        }

        @Override
        protected Builder self() {
            return this;
        }

        @Override
        protected WriteSupport<RowValues> getWriteSupport(ParquetConfiguration unused) {
            return rows;
        }

        @Override
        @SuppressWarnings("deprecation")
        protected WriteSupport<RowValues> getWriteSupport(Configuration unused) {
            return rows;
        }
    }

    private static final class Output extends PositionOutputStream implements OutputFile {
        private final OutputStream file;
        private long position;

        Output(OutputStream file) {
            this.file = file;
        }

        @Override
        public void write(int value) throws IOException {
            file.write(value);
            position++;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            file.write(bytes, offset, length);
            position += length;
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public PositionOutputStream create(long blockSizeHint) {
            return this;
        }

        @Override
        public PositionOutputStream createOrOverwrite(long blockSizeHint) {
            return this;
        }

        @Override
        public boolean supportsBlockSize() {
            return false;
        }

        @Override
        public long defaultBlockSize() {
            return 0;
        }
    }

    private static final class Zstandard
            implements CompressionCodecFactory, CompressionCodecFactory.BytesInputCompressor {
        @Override
        public BytesInput compress(BytesInput page) throws IOException {
            return BytesInput.from(Zstd.compress(page.toInputStream().readAllBytes()));
        }

        @Override
        public CompressionCodecName getCodecName() {
            return CompressionCodecName.ZSTD;
        }

        @Override
        public BytesInputCompressor getCompressor(CompressionCodecName codec) {
            return this;
        }

        @Override
        public BytesInputDecompressor getDecompressor(CompressionCodecName codec) {
            throw new UnsupportedOperationException("Expected that files are only written, but one is read");
        }

        @Override
        public void release() {}
    }
}
