package io.splashdam.engine.processor;

import io.splashdam.engine.operator.Header;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Headers of a record, in their order; a key may come several times. Owned by whoever holds the record. */
public final class Headers implements Iterable<Header> {
    private final List<Header> headers;

    private Headers(List<Header> headers) {
        this.headers = headers;
    }

    public static Headers of(List<Header> headers) {
        return new Headers(new ArrayList<>(headers));
    }

    public Headers copy() {
        return of(headers);
    }

    public Headers add(String key, byte @Nullable [] value) {
        headers.add(new Header(key, value));
        return this;
    }

    public Headers add(Header header) {
        headers.add(header);
        return this;
    }

    /** Removes all headers of that key. */
    public Headers remove(String key) {
        headers.removeIf(header -> header.key().equals(key));
        return this;
    }

    public @Nullable Header lastHeader(String key) {
        Header last = null;
        for (Header header : headers) {
            last = header.key().equals(key) ? header : last;
        }
        return last;
    }

    /** Those of that key, in their order. */
    public Iterable<Header> headers(String key) {
        return headers.stream().filter(header -> header.key().equals(key)).toList();
    }

    public Header[] toArray() {
        return headers.toArray(Header[]::new);
    }

    public List<Header> toList() {
        return List.copyOf(headers);
    }

    @Override
    public Iterator<Header> iterator() {
        return toList().iterator();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Headers of && headers.equals(of.headers);
    }

    @Override
    public int hashCode() {
        return headers.hashCode();
    }

    @Override
    public String toString() {
        return headers.toString();
    }
}
