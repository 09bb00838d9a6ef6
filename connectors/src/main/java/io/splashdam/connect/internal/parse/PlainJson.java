package io.splashdam.connect.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.row.PlainObject;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * Checks a {@linkplain PlainObject plain object}, and finds its key if that is an integer or a text without escapes. It has the
 * results of {@link JsonKeys} for such objects. Owned by one thread.
 */
public final class PlainJson implements PlainLines {
    private static final int NO_FIELD = -1;

    private final PlainObject object = new PlainObject();
    private final byte @Nullable [] path;
    private int keyAt;
    private int keyBytes = -1;

    /** @param key the path of the key; null for no key */
    public PlainJson(@Nullable String key) {
        this.path = key == null ? null : key.getBytes(UTF_8);
    }

    /** Returns false if a range is left to Jackson. */
    public boolean read(byte[] json, int from, int to) {
        return object.read(json, from, to) && (path == null || findKey(path, 0));
    }

    /** Returns the key of the last object, or null if there is no path. */
    public byte @Nullable [] key() {
        return path == null ? null : Arrays.copyOfRange(object.bytes(), keyAt, keyAt + keyBytes);
    }

    private boolean findKey(byte[] names, int from) {
        int field = onlyFieldOn(names, from);
        if (field == NO_FIELD) {
            return false;
        }
        int nameEnd = from + object.nameTo(field) - object.nameFrom(field);
        if (nameEnd < names.length) {
            return !object.isString(field)
                    && object.read(object.bytes(), object.valueFrom(field), object.valueTo(field))
                    && findKey(names, nameEnd + 1);
        }
        keyAt = object.valueFrom(field);
        keyBytes = object.valueTo(field) - keyAt;
        return object.isString(field) ? !object.hasEscapes(field) : object.token(field) == JsonToken.VALUE_NUMBER_INT;
    }

    /** Returns the field whose name continues a path, unless there are several. */
    private int onlyFieldOn(byte[] names, int from) {
        int found = NO_FIELD;
        for (int field = 0; field < object.count(); field++) {
            int to = from + object.nameTo(field) - object.nameFrom(field);
            boolean endsName = to == names.length || (to < names.length && names[to] == '.');
            if (endsName
                    && Arrays.equals(names, from, to, object.bytes(), object.nameFrom(field), object.nameTo(field))) {
                if (found != NO_FIELD) {
                    return NO_FIELD;
                }
                found = field;
            }
        }
        return found;
    }

    @Override
    public int addLine(byte[] text, int from, int to, LineRun into) {
        int next = JsonElements.isPlainLine(text, from, to) ? LineEnds.next(text, from, to) : -1;
        if (next < 0) {
            return NOT_PLAIN;
        }
        int end = text[next - 2] == '\r' ? next - 2 : next - 1;
        if (!read(text, from, end)) {
            return NOT_PLAIN;
        }
        into.addCopy(text, from, end, keyAt, keyBytes);
        return next;
    }
}
