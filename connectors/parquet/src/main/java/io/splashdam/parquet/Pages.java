package io.splashdam.parquet;

import com.github.luben.zstd.Zstd;
import io.splashdam.connect.internal.format.RowInput.Damaged;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import net.jpountz.lz4.LZ4Factory;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.DataPageHeaderV2;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.jspecify.annotations.Nullable;
import org.xerial.snappy.Snappy;

/** Provides the decompressed pages of a row group. Only the current page of each column is in the heap. */
record Pages(FileChannel file, BlockMetaData group) implements PageReadStore {
    /** Most headers have less than 100 bytes. Their statistics can contain long values. */
    private static final int FIRST_HEADER_BYTES = 4 << 10;

    private static final int MAX_HEADER_BYTES = 16 << 20;

    @Override
    public PageReader getPageReader(ColumnDescriptor column) {
        return new Chunk(group.getColumns().stream()
                .filter(chunk -> Arrays.equals(chunk.getPath().toArray(), column.getPath()))
                .findFirst()
                .orElseThrow());
    }

    @Override
    public long getRowCount() {
        return group.getRowCount();
    }

    static byte[] read(FileChannel file, long position, int length) throws IOException {
        if (position < 0 || length < 0 || position + length > file.size()) {
            throw new Damaged("is damaged: it refers to bytes beyond its end", false, null);
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining()) {
            if (file.read(bytes, position + bytes.position()) < 0) {
                throw new Damaged("was truncated while it was read", false, null);
            }
        }
        return bytes.array();
    }

    /** Reads the pages of one column: an optional dictionary, and then the values. */
    private final class Chunk implements PageReader {
        private final ColumnChunkMetaData chunk;
        private long position;
        private long valuesLeft;

        Chunk(ColumnChunkMetaData chunk) {
            this.chunk = chunk;
            this.position = chunk.getStartingPos();
            this.valuesLeft = chunk.getValueCount();
        }

        @Override
        public long getTotalValueCount() {
            return chunk.getValueCount();
        }

        @Override
        public @Nullable DictionaryPage readDictionaryPage() {
            try {
                PageHeader header = header();
                if (!header.isSetDictionary_page_header()) {
                    position = chunk.getStartingPos();
                    return null;
                }
                return new DictionaryPage(
                        decompress(content(header), header.getUncompressed_page_size()),
                        header.getDictionary_page_header().getNum_values(),
                        encoding(header.getDictionary_page_header().getEncoding()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public @Nullable DataPage readPage() {
            try {
                while (valuesLeft > 0) {
                    PageHeader header = header();
                    byte[] content = content(header);
                    if (header.isSetData_page_header() || header.isSetData_page_header_v2()) {
                        DataPage page =
                                header.isSetData_page_header() ? pageV1(header, content) : pageV2(header, content);
                        valuesLeft -= page.getValueCount();
                        return page;
                    }
                }
                return null;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** The length of a header is only known when it has been parsed. */
        private PageHeader header() throws IOException {
            for (int limit = FIRST_HEADER_BYTES; ; limit *= 16) {
                int length = (int) Math.min(limit, file.size() - position);
                ByteArrayInputStream bytes = new ByteArrayInputStream(read(file, position, length));
                try {
                    PageHeader header = Util.readPageHeader(bytes);
                    position += length - bytes.available();
                    return header;
                } catch (IOException e) {
                    if (length < limit || limit >= MAX_HEADER_BYTES) {
                        throw damaged("has a damaged header", e);
                    }
                }
            }
        }

        private byte[] content(PageHeader header) throws IOException {
            byte[] content = read(file, position, header.getCompressed_page_size());
            position += content.length;
            if (header.isSetCrc()) {
                CRC32 checksum = new CRC32();
                checksum.update(content);
                if ((int) checksum.getValue() != header.getCrc()) {
                    throw damaged("has a wrong checksum", null);
                }
            }
            return content;
        }

        private DataPage pageV1(PageHeader header, byte[] content) throws IOException {
            DataPageHeader page = header.getData_page_header();
            return new DataPageV1(
                    decompress(content, header.getUncompressed_page_size()),
                    page.getNum_values(),
                    header.getUncompressed_page_size(),
                    null,
                    encoding(page.getRepetition_level_encoding()),
                    encoding(page.getDefinition_level_encoding()),
                    encoding(page.getEncoding()));
        }

        /** In this version, the levels precede the values, and are not compressed. */
        private DataPage pageV2(PageHeader header, byte[] content) throws IOException {
            DataPageHeaderV2 page = header.getData_page_header_v2();
            int repetitionBytes = page.getRepetition_levels_byte_length();
            int levelBytes = repetitionBytes + page.getDefinition_levels_byte_length();
            byte[] values = Arrays.copyOfRange(content, levelBytes, content.length);
            return DataPageV2.uncompressed(
                    page.getNum_rows(),
                    page.getNum_nulls(),
                    page.getNum_values(),
                    BytesInput.from(content, 0, repetitionBytes),
                    BytesInput.from(content, repetitionBytes, levelBytes - repetitionBytes),
                    encoding(page.getEncoding()),
                    page.isIs_compressed()
                            ? decompress(values, header.getUncompressed_page_size() - levelBytes)
                            : BytesInput.from(values),
                    null);
        }

        private static Encoding encoding(org.apache.parquet.format.Encoding inFile) {
            return Encoding.valueOf(inFile.name());
        }

        private BytesInput decompress(byte[] bytes, int length) throws Damaged {
            byte[] plain;
            try {
                plain = length == 0 ? new byte[0] : plain(bytes, length);
            } catch (IOException e) {
                throw damaged("cannot be decompressed", e);
            }
            if (plain == null) {
                throw new Damaged(
                        "is compressed with " + chunk.getCodec() + "; write it with snappy, zstd, lz4 or gzip",
                        false,
                        null);
            }
            return BytesInput.from(plain);
        }

        /** Returns null if the codec is not supported. */
        private byte @Nullable [] plain(byte[] bytes, int length) throws IOException {
            return switch (chunk.getCodec()) {
                case UNCOMPRESSED -> bytes;
                case SNAPPY -> Snappy.uncompress(bytes);
                case ZSTD -> Zstd.decompress(bytes, length);
                case LZ4_RAW -> LZ4Factory.safeInstance().safeDecompressor().decompress(bytes, length);
                case LZ4 -> fromHadoopLz4(ByteBuffer.wrap(bytes), length);
                case GZIP -> {
                    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
                        yield in.readNBytes(length);
                    }
                }
                default -> null;
            };
        }

        /** Spark writes Hadoop's frames: the plain length of each frame, and then its blocks, each after its stored length. */
        private static byte[] fromHadoopLz4(ByteBuffer frames, int length) {
            byte[] plain = new byte[length];
            int at = 0;
            while (at < length) {
                int frameEnd = at + frames.getInt();
                while (at < frameEnd) {
                    int stored = frames.getInt();
                    at += LZ4Factory.safeInstance()
                            .safeDecompressor()
                            .decompress(frames.array(), frames.position(), stored, plain, at);
                    frames.position(frames.position() + stored);
                }
            }
            return plain;
        }

        private Damaged damaged(String problem, @Nullable IOException cause) {
            return new Damaged("a page of the column " + chunk.getPath().toDotString() + " " + problem, false, cause);
        }
    }
}
