package io.splashdam.pipeline.internal.row;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what has been derived from the names of recent objects, so that the names of most objects are only compared as
 * bytes. Owned by one thread.
 */
public final class Layouts<T> {
    private static final int MAX_LAYOUTS = 32;

    private final PlainObject object;
    private final Function<List<String>, T> derive;
    private final List<Layout<T>> recent = new ArrayList<>();

    /** Has the names that the object expects. */
    private @Nullable Layout<T> last;

    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Layout<T>(ExpectedName[] names, T derived) {
        boolean fits(PlainObject object) {
            boolean fits = names.length == object.count();
            for (int i = 0; fits && i < names.length; i++) {
                fits = names[i].isAt(object.bytes(), object.nameFrom(i), object.nameTo(i) + 1);
            }
            return fits;
        }
    }

    /** @param derive gets the names of an object in their order */
    public Layouts(PlainObject object, Function<List<String>, T> derive) {
        this.object = object;
        this.derive = derive;
    }

    /** Returns what is derived from the names of the object that was read last. */
    public T current() {
        if (last == null || !object.hasExpectedNames()) {
            last = find();
            object.expect(last.names);
        }
        return last.derived;
    }

    private Layout<T> find() {
        for (Layout<T> layout : recent) {
            if (layout.fits(object)) {
                return layout;
            }
        }
        if (recent.size() == MAX_LAYOUTS) {
            recent.removeLast();
        }
        List<String> names =
                IntStream.range(0, object.count()).mapToObj(object::name).toList();
        recent.addFirst(
                new Layout<>(names.stream().map(ExpectedName::new).toArray(ExpectedName[]::new), derive.apply(names)));
        return recent.getFirst();
    }
}
