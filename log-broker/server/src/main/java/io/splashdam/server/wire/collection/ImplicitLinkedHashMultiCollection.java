package io.splashdam.server.wire.collection;

import java.util.Iterator;
import java.util.List;

/**
 * Replaces Kafka's class of the same name, which holds the keyed arrays of messages. Several elements may have equal
 * keys.
 *
 * <p>Not thread-safe.
 */
public class ImplicitLinkedHashMultiCollection<E extends ImplicitLinkedHashCollection.Element>
        extends ImplicitLinkedHashCollection<E> {

    /** Creates an empty collection. */
    public ImplicitLinkedHashMultiCollection() {
        super(0);
    }

    /** Creates an empty collection with the given initial capacity. */
    public ImplicitLinkedHashMultiCollection(int expectedNumElements) {
        super(expectedNumElements);
    }

    /** Creates a collection of the iterator's remaining elements. */
    public ImplicitLinkedHashMultiCollection(Iterator<E> elements) {
        super(elements);
    }

    @Override
    final boolean mayHaveEqualKeys() {
        return true;
    }

    /** Returns all elements with a key equal to that of {@code key}, in insertion order. */
    public final List<E> findAll(E key) {
        return findEvery(key);
    }
}
