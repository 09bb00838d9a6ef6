package io.splashdam.state.serde;

import io.splashdam.state.ByteSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists in the form of Kafka's {@code ListSerde}. Elements may be null.
 *
 * <pre>
 *   0 | nulls:4 index:4 … | size:4 | element …                elements of one length each, without the nulls
 *   1 |                     size:4 | length:4 element …       a length of -1 is null
 * </pre>
 */
record ListForm<T>(Class<?> listClass, Serde<T> inner) implements Serde<List<T>> {
    private static final int OF_ONE_LENGTH = 0;
    private static final int OF_ANY_LENGTH = 1;
    private static final int NULL = -1;

    private int fixedBytes() {
        return inner instanceof CommonSerde<T> common ? common.fixedBytes() : 0;
    }

    @Override
    public void serialize(List<T> value, ByteSink into) {
        boolean isFixed = fixedBytes() > 0;
        into.writeByte(isFixed ? OF_ONE_LENGTH : OF_ANY_LENGTH);
        if (isFixed) {
            into.writeInt(
                    (int) value.stream().filter(element -> element == null).count());
            for (int i = 0; i < value.size(); i++) {
                if (value.get(i) == null) {
                    into.writeInt(i);
                }
            }
        }
        into.writeInt(value.size());
        for (T element : value) {
            write(element, isFixed, into);
        }
    }

    private void write(@Nullable T element, boolean isFixed, ByteSink into) {
        if (element == null) {
            if (!isFixed) {
                into.writeInt(NULL);
            }
            return;
        }
        byte[] bytes = inner.serializer().serialize("", element);
        if (!isFixed) {
            into.writeInt(bytes.length);
        }
        into.write(bytes, 0, bytes.length);
    }

    @Override
    public List<T> deserialize(byte[] bytes, int at, int length) {
        ByteBuffer from = ByteBuffer.wrap(bytes, at, length);
        boolean isFixed = from.get() == OF_ONE_LENGTH;
        List<Integer> nulls = new ArrayList<>();
        for (int left = isFixed ? from.getInt() : 0; left > 0; left--) {
            nulls.add(from.getInt());
        }
        int size = from.getInt();
        List<T> list = made();
        for (int i = 0; i < size; i++) {
            int elementBytes = nulls.contains(i) ? NULL : isFixed ? fixedBytes() : from.getInt();
            list.add(read(from, elementBytes));
        }
        return list;
    }

    @SuppressWarnings("NullAway") // an element may be null
    private T read(ByteBuffer from, int length) {
        if (length == NULL) {
            return null;
        }
        T element = inner.deserialize(from.array(), from.position(), length);
        from.position(from.position() + length);
        return element;
    }

    @SuppressWarnings("unchecked") // the caller says of what the list is
    private List<T> made() {
        try {
            return (List<T>) listClass.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    listClass.getName() + " has no public constructor without parameters; take ArrayList.class", e);
        }
    }
}
