package io.splashdam.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Selects values within valid JSON. An array without an index stands for each of its elements. */
final class JsonPath {
    /** Selects the fields whose name is accepted or, if {@code name} is null, an element of an array. */
    record Step(@Nullable BytesPredicate name, int index) {
        static Step field(String name) {
            byte[] wanted = name.getBytes(UTF_8);
            return new Step((bytes, from, to) -> Arrays.equals(bytes, from, to, wanted, 0, wanted.length), -1);
        }
    }

    private final List<Step> steps;
    private final Unescaper unescaper;
    private final IntConsumer onScan;

    JsonPath(List<Step> steps, Unescaper unescaper, IntConsumer onScan) {
        this.steps = steps;
        this.unescaper = unescaper;
        this.onScan = onScan;
    }

    boolean anyMatch(byte[] bytes, int from, int to, BytesPredicate predicate) {
        return inValue(bytes, JsonSyntax.skipSpace(bytes, from, to), to, 0, predicate);
    }

    private boolean inValue(byte[] bytes, int from, int to, int step, BytesPredicate predicate) {
        onScan.accept(to - from);
        if (step == steps.size() && predicate.test(bytes, from, to)) {
            return true;
        }
        if (bytes[from] == '[') {
            return inArray(bytes, from, to, step, predicate);
        }
        return bytes[from] == '{' && step < steps.size() && inObject(bytes, from, to, step, predicate);
    }

    private boolean inArray(byte[] bytes, int from, int to, int step, BytesPredicate predicate) {
        int wanted = step < steps.size() ? steps.get(step).index() : -1;
        int at = JsonSyntax.skipSpace(bytes, from + 1, to);
        for (int index = 0; at < to && bytes[at] != ']'; index++) {
            int end = JsonSyntax.valueEnd(bytes, at, to, 0);
            if (index == wanted) {
                return inValue(bytes, at, end, step + 1, predicate);
            }
            if (wanted < 0 && inValue(bytes, at, end, step, predicate)) {
                return true;
            }
            at = JsonSyntax.after(',', bytes, end, to);
        }
        return false;
    }

    private boolean inObject(byte[] bytes, int from, int to, int step, BytesPredicate predicate) {
        BytesPredicate name = steps.get(step).name();
        int at = JsonSyntax.skipSpace(bytes, from + 1, to);
        while (name != null && at < to && bytes[at] != '}') {
            int nameEnd = JsonSyntax.stringEnd(bytes, at, to);
            int start = JsonSyntax.after(':', bytes, nameEnd, to);
            int end = JsonSyntax.valueEnd(bytes, start, to, 0);
            if (unescaper.test(bytes, at + 1, nameEnd - 1, name) && inValue(bytes, start, end, step + 1, predicate)) {
                return true;
            }
            at = JsonSyntax.after(',', bytes, end, to);
        }
        return false;
    }
}
