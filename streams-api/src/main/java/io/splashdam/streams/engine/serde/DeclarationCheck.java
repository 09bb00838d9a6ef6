package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.serde.ImmutableSerde;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/**
 * Checks the values of each {@link ImmutableSerde} of a task in the test driver. It throws {@link AssertionError}, which
 * no exception handler of the application can hide.
 *
 * <p>Owned by the task's thread.
 */
public final class DeclarationCheck {
    /** A change of a value is noticed at the next conversion, unless so many other values have come in between. */
    private static final int WATCHED_VALUES = 16;

    private final Deque<Watched> watched = new ArrayDeque<>();

    private record Watched(Codec<?> codec, Object value, String text, byte[] bytes) {}

    /** Returns a codec that is checked, if this one has a declaration. */
    public Codec<?> of(Codec<?> codec) {
        return codec instanceof DeclaredCodec<?> declared ? declared.checkedBy(this) : codec;
    }

    /** Checks a value that a codec has converted, and whether earlier values have changed. Replaces its headers. */
    void check(Codec<?> codec, Object value) {
        for (Watched each : watched) {
            if (!Arrays.equals(each.bytes(), bytes(each.codec(), each.value()))) {
                throw broken(
                        each.codec(),
                        each.text() + " has been changed to " + each.value() + ". Create a new value instead");
            }
        }
        byte[] bytes = bytes(codec, value);
        Object copy = codec.deserialize(bytes, 0, bytes.length);
        if (!value.equals(copy)) {
            throw broken(
                    codec, value + " is read back as " + copy + ", which is not equal. Correct the serde or equals()");
        }
        if (!Arrays.equals(bytes, bytes(codec, copy))) {
            throw broken(
                    codec,
                    value + " and its copy " + copy + " have different bytes. Write sets and maps in a fixed order");
        }
        if (watched.size() == WATCHED_VALUES) {
            watched.removeFirst();
        }
        watched.addLast(new Watched(codec, value, value.toString(), bytes));
    }

    private static byte[] bytes(Codec<?> codec, Object value) {
        Headers headers = new RecordHeaders();
        ByteSink bytes = new ByteSink(0);
        codec.setHeaders(headers);
        try {
            SerdeMismatch.write(codec, value, bytes);
        } catch (RuntimeException e) {
            throw broken(codec, "it cannot write " + value + " (" + e + "). Correct the serde");
        } finally {
            codec.setHeaders(null);
        }
        if (headers.toArray().length > 0) {
            throw broken(codec, "it adds the header " + headers.toArray()[0].key() + ". Write that into the value");
        }
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private static AssertionError broken(Codec<?> codec, String how) {
        return new AssertionError(
                codec.name() + " is declared as an ImmutableSerde, but " + how + ", or remove the declaration");
    }
}
