package io.splashdam.broker.record;

import io.splashdam.broker.limit.HeapBusyException;
import java.io.IOException;

/**
 * Lists the compression codecs of record batches. The order of the constants corresponds to their ids in the batch
 * attributes. Native libraries are loaded when a codec is first used.
 */
public enum Compression {
    NONE("none"),
    GZIP("gzip"),
    SNAPPY("snappy"),
    LZ4("lz4"),
    ZSTD("zstd");

    private static final Compression[] BY_ID = values();

    private final String settingName;

    Compression(String settingName) {
        this.settingName = settingName;
    }

    /** Returns the name in Kafka's settings, such as {@code gzip}. */
    public String settingName() {
        return settingName;
    }

    /** Returns the id in the batch attributes. */
    public int id() {
        return ordinal();
    }

    /** Returns whether a codec has this id. */
    public static boolean isKnown(int id) {
        return id >= 0 && id < BY_ID.length;
    }

    /**
     * Returns the codec with this id.
     *
     * @throws IllegalArgumentException if no codec has the id
     */
    public static Compression of(int id) {
        if (!isKnown(id)) {
            throw new IllegalArgumentException("Expected a compression id from 0 to 4, but found " + id);
        }
        return BY_ID[id];
    }

    /**
     * Returns the codec with this name in Kafka's settings: {@code none}, {@code gzip}, {@code snappy}, {@code lz4} or
     * {@code zstd}.
     *
     * @throws IllegalArgumentException for any other name
     */
    public static Compression ofName(String name) {
        for (Compression compression : BY_ID) {
            if (compression.settingName.equals(name)) {
                return compression;
            }
        }
        throw new IllegalArgumentException(
                "Expected one of the codecs none, gzip, snappy, lz4 and zstd, but found " + name);
    }

    /** Returns false if the library of this codec cannot be loaded, as from a temporary directory with {@code noexec}. */
    public boolean isAvailable() {
        try {
            if (this != NONE) {
                compress(new byte[1], 0, 1, new BoundedBytes(Short.MAX_VALUE));
            }
            return true;
        } catch (LinkageError e) {
            return false;
        }
    }

    /** Compresses a range of {@code from}, and appends the result to {@code into}. */
    void compress(byte[] from, int start, int length, BoundedBytes into) {
        try {
            codec().compress(from, start, length, into);
        } catch (IOException e) {
            throw compressionFailure(length, e);
        }
    }

    /** Compresses like {@link #compress}, but may use a faster level than Kafka's default. */
    void compressQuickly(byte[] from, int start, int length, BoundedBytes into) {
        try {
            codec().compressQuickly(from, start, length, into);
        } catch (IOException e) {
            throw compressionFailure(length, e);
        }
    }

    private IllegalStateException compressionFailure(int length, IOException cause) {
        return new IllegalStateException("Could not compress " + length + " bytes with " + settingName, cause);
    }

    /**
     * Decompresses a range of {@code from}, and appends the result to {@code into}.
     *
     * @throws MalformedBatchException if the bytes are damaged
     */
    void decompress(byte[] from, int start, int length, BoundedBytes into) {
        try {
            codec().decompress(from, start, length, into);
        } catch (MalformedBatchException | HeapBusyException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // The codecs throw different exceptions for damaged bytes.
            throw new MalformedBatchException("Could not decompress the records with " + settingName + ": " + e, e);
        }
    }

    private Codec codec() {
        switch (this) {
            case GZIP:
                return Gzip.CODEC;
            case SNAPPY:
                return Snappy.CODEC;
            case LZ4:
                return Lz4.CODEC;
            case ZSTD:
                return Zstd.CODEC;
            default:
                throw new IllegalStateException("Expected a codec, but the records are not compressed");
        }
    }

    private static final class Gzip {
        static final Codec CODEC = new GzipCodec();
    }

    private static final class Snappy {
        static final Codec CODEC = new SnappyCodec();
    }

    private static final class Lz4 {
        static final Codec CODEC = new Lz4Codec();
    }

    private static final class Zstd {
        static final Codec CODEC = new ZstdCodec();
    }
}
