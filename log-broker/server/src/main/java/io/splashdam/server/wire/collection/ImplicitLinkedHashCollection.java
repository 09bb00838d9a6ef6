package io.splashdam.server.wire.collection;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces Kafka's class of the same name: a collection that keeps the insertion order and finds elements by their
 * keys. No two elements have equal keys.
 *
 * <p>Kafka's implementation adds each element to a hash table immediately. A request of 8 MiB whose elements have equal
 * or colliding keys can therefore keep a thread busy for seconds. Here, the time to add an element does not depend on
 * its key, because the hash table is only built by the first search. Only a search compares the elements with equal
 * hash codes.
 *
 * <p>Not thread-safe.
 */
public class ImplicitLinkedHashCollection<E extends ImplicitLinkedHashCollection.Element>
        extends AbstractCollection<E> {
    /** Value of {@link Element#prev} and {@link Element#next} for elements that are not in a collection. */
    public static final int INVALID_INDEX = -2;

    private static final int INSIDE = 0;

    /** Collections up to this size are searched without a hash table. */
    private static final int FEW = 8;

    private final ArrayList<E> elements;

    /** The elements by hash code. Null until the first search. */
    private Map<Integer, List<E>> rows;

    /**
     * Represents an element of a collection. {@code prev} and {@code next} come from Kafka's interface; here they only
     * tell whether the element is in a collection.
     */
    public interface Element {
        /** Returns the value of the last {@link #setPrev}. */
        int prev();

        /** Stores a value that is reserved for the collection. */
        void setPrev(int prev);

        /** Returns the value of the last {@link #setNext}. */
        int next();

        /** Stores a second value that is reserved for the collection. */
        void setNext(int next);

        /** Returns whether another element has the same key. */
        default boolean elementKeysAreEqual(Object other) {
            return equals(other);
        }
    }

    /** Creates an empty collection. */
    public ImplicitLinkedHashCollection() {
        this(0);
    }

    /** Creates an empty collection with the given initial capacity. */
    public ImplicitLinkedHashCollection(int expectedNumElements) {
        elements = new ArrayList<>(expectedNumElements);
    }

    /** Creates a collection of the iterator's remaining elements. */
    public ImplicitLinkedHashCollection(Iterator<E> elements) {
        this(0);
        elements.forEachRemaining(this::mustAdd);
    }

    /**
     * Adds an element. Returns false if it belongs to a collection already, or if an element with an equal key exists
     * and only one is allowed.
     */
    @Override
    public final boolean add(E added) {
        if (added == null
                || added.prev() != INVALID_INDEX
                || added.next() != INVALID_INDEX
                || !mayHaveEqualKeys() && find(added) != null) {
            return false;
        }
        mark(added, INSIDE);
        elements.add(added);
        if (rows != null) {
            row(added).add(added);
        }
        return true;
    }

    /** Adds an element, and throws an exception if that is not possible. */
    public final void mustAdd(E added) {
        if (!add(added)) {
            throw new RuntimeException("Expected a new element that is in no collection, but found " + added);
        }
    }

    boolean mayHaveEqualKeys() {
        return false;
    }

    private static void mark(Element element, int place) {
        element.setPrev(place);
        element.setNext(place);
    }

    private List<E> row(Object key) {
        return rows.computeIfAbsent(key.hashCode(), hash -> new ArrayList<>(1));
    }

    /** Returns the elements that may have an equal key: those with the same hash code, or all if there are few. */
    private List<E> candidates(Object key) {
        if (elements.size() <= FEW) {
            return elements;
        }
        if (rows == null) {
            rows = new HashMap<>();
            for (E element : elements) {
                row(element).add(element);
            }
        }
        return rows.getOrDefault(key.hashCode(), List.of());
    }

    /** Returns the first element with a key equal to that of {@code key}, or null. */
    public final E find(E key) {
        return findFirst(key);
    }

    E findFirst(Object key) {
        if (key != null) {
            for (E element : candidates(key)) {
                if (element.elementKeysAreEqual(key)) {
                    return element;
                }
            }
        }
        return null;
    }

    /** Returns all elements with a key equal to that of {@code key}, in insertion order. */
    List<E> findEvery(E key) {
        List<E> found = new ArrayList<>();
        if (key != null) {
            for (E element : candidates(key)) {
                if (element.elementKeysAreEqual(key)) {
                    found.add(element);
                }
            }
        }
        return found;
    }

    @Override
    public final int size() {
        return elements.size();
    }

    @Override
    public final boolean contains(Object key) {
        return findFirst(key) != null;
    }

    /** Removes {@code key} itself if it is in the collection, and otherwise the first element with an equal key. */
    @Override
    public final boolean remove(Object key) {
        E found = null;
        if (key != null) {
            for (E element : candidates(key)) {
                if (element == key) {
                    found = element;
                    break;
                }
                found = found == null && element.elementKeysAreEqual(key) ? element : found;
            }
        }
        if (found == null) {
            return false;
        }
        removeAt(indexOf(found));
        return true;
    }

    private int indexOf(E wanted) {
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) == wanted) {
                return i;
            }
        }
        throw new IllegalStateException("Expected " + wanted + " among the elements, but it is not there");
    }

    private E removeAt(int index) {
        E removed = elements.remove(index);
        rows = null;
        mark(removed, INVALID_INDEX);
        return removed;
    }

    /** Moves an element of this collection to its end. */
    public final void moveToEnd(E element) {
        if (element.prev() == INVALID_INDEX || element.next() == INVALID_INDEX) {
            throw new RuntimeException("Expected an element of this collection, but found " + element);
        }
        mustAdd(removeAt(indexOf(element)));
    }

    @Override
    public final void clear() {
        elements.forEach(element -> mark(element, INVALID_INDEX));
        elements.clear();
        rows = null;
    }

    /** Removes all elements and reserves memory for the expected number of new ones. */
    public final void clear(int expectedNumElements) {
        clear();
        elements.ensureCapacity(expectedNumElements);
    }

    @Override
    public final Iterator<E> iterator() {
        return new InOrder();
    }

    private final class InOrder implements Iterator<E> {
        private int next;
        private boolean canRemove;

        @Override
        public boolean hasNext() {
            return next < elements.size();
        }

        @Override
        public E next() {
            if (!hasNext()) {
                throw new java.util.NoSuchElementException();
            }
            canRemove = true;
            return elements.get(next++);
        }

        @Override
        public void remove() {
            if (!canRemove) {
                throw new IllegalStateException("Expected a call of next() before remove()");
            }
            canRemove = false;
            removeAt(--next);
        }
    }

    /** Returns a copy of the elements as a list. */
    public List<E> valuesList() {
        return new ArrayList<>(elements);
    }

    /** Returns a copy of the elements as a set, in insertion order. */
    public Set<E> valuesSet() {
        return new LinkedHashSet<>(elements);
    }

    /** Sorts the elements. */
    public void sort(Comparator<E> comparator) {
        elements.sort(comparator);
        rows = null;
    }

    @Override
    public boolean equals(Object other) {
        return other == this || other instanceof ImplicitLinkedHashCollection<?> that && elements.equals(that.elements);
    }

    @Override
    public int hashCode() {
        return elements.hashCode();
    }

    /** Adds several elements. Returns whether at least one could be added. */
    @Override
    public boolean addAll(Collection<? extends E> added) {
        boolean isChanged = false;
        for (E each : added) {
            isChanged |= add(each);
        }
        return isChanged;
    }
}
