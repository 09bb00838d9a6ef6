package io.splashdam.streams.engine.operator.window;

import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.StatelessOperator;
import io.splashdam.streams.engine.values.IdDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Adds the digest of a record's id as its last header, with which the record reaches the {@link Deduplicate} that owns this id.
 * The digest of a short id is calculated when the header is read. The record keeps its key and its value. Owned by the task's thread.
 */
public final class IdHeader implements StatelessOperator {
    private static final String KEY = "_sdi";

    /** Longer ids would take much more memory than their digests while they wait in an exchange, or for a commit. */
    private static final int MAX_UNHASHED_BYTES = 64;

    private final Output output;
    private final BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> ids;
    private final IdDigest digest;
    private BiFunction<IdDigest, Object, byte[]> encoding = IdDigest::bytesOf;
    private boolean isHashed = true;

    /** A header that holds the bytes from which its value is calculated. */
    private static final class Unhashed implements Header {
        private final byte[] bytes;
        private byte @Nullable [] digest;

        Unhashed(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public String key() {
            return KEY;
        }

        @Override
        public byte[] value() {
            if (digest == null) {
                digest = IdDigest.hash(bytes, 0, bytes.length);
            }
            return digest;
        }
    }

    /** @param ids returns the id for a key and a value, or null if they have none */
    public IdHeader(
            OperatorContext context,
            BiFunction<@Nullable Object, @Nullable Object, @Nullable Object> ids,
            IdDigest digest) {
        this.output = context.output();
        this.ids = ids;
        this.digest = digest;
    }

    /**
     * Encodes the ids in another way, because the store has such ids. Returns this operator.
     *
     * @param isOtherHashed true if the header has the digest of these bytes, and false if it has the bytes themselves
     */
    public IdHeader encodingWith(BiFunction<IdDigest, Object, byte[]> other, boolean isOtherHashed) {
        encoding = other;
        isHashed = isOtherHashed;
        return this;
    }

    @Override
    public void process(Row in) {
        Object id = ids.apply(in.key().get(), in.value().get());
        Header added = headerOf(id == null ? null : encoding.apply(digest, id));
        if (in.headers().isEmpty()) {
            output.forward(in.withHeaders(List.of(added)));
        } else {
            List<Header> all = new ArrayList<>(in.headers());
            all.add(added);
            output.forward(in.withHeaders(all));
        }
    }

    private Header headerOf(byte @Nullable [] bytes) {
        if (bytes == null || !isHashed) {
            return new RecordHeader(KEY, bytes);
        }
        return bytes.length <= MAX_UNHASHED_BYTES
                ? new Unhashed(bytes)
                : new RecordHeader(KEY, IdDigest.hash(bytes, 0, bytes.length));
    }

    /** Returns the bytes from which the digest of a record is calculated, or null if they are lost or too long to be kept. */
    static byte @Nullable [] unhashedOf(Row row) {
        return row.headers().get(indexIn(row.headers())) instanceof Unhashed id ? id.bytes : null;
    }

    /** Returns the digest of a record, or null if it has no id. */
    public static byte @Nullable [] digestOf(Row row) {
        return row.headers().get(indexIn(row.headers())).value();
    }

    /** Returns a record without the header. */
    static Row remove(Row row) {
        if (row.headers().size() == 1) {
            return row.withHeaders(List.of());
        }
        List<Header> others = new ArrayList<>(row.headers());
        others.remove(indexIn(others));
        return row.withHeaders(others);
    }

    /** Serdes and interceptors may have added headers behind it. */
    private static int indexIn(List<Header> headers) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (KEY.equals(headers.get(i).key())) {
                return i;
            }
        }
        throw new IllegalStateException("Expected the header " + KEY + " with the id of a record, but it has none");
    }
}
