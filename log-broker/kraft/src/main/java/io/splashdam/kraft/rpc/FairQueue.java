package io.splashdam.kraft.rpc;

import io.splashdam.broker.limit.Owner;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Keeps a queue for each owner, and takes from them in turns. Synchronized, because any thread may add. */
final class FairQueue<T> {
    private final int maxPerOwner;

    /** The owner whose turn is next comes first. No queue is empty. */
    private final Map<Owner, Queue<T>> queues = new LinkedHashMap<>();

    FairQueue(int maxPerOwner) {
        this.maxPerOwner = maxPerOwner;
    }

    /** Returns false if the owner's queue is full. */
    synchronized boolean offer(Owner owner, T element) {
        Queue<T> own = queues.computeIfAbsent(owner, absent -> new ArrayDeque<>());
        return own.size() < maxPerOwner && own.add(element);
    }

    synchronized @Nullable T poll() {
        if (queues.isEmpty()) {
            return null;
        }
        Map.Entry<Owner, Queue<T>> first = queues.entrySet().iterator().next();
        Owner owner = first.getKey();
        Queue<T> own = first.getValue();
        T element = own.remove();
        queues.remove(owner);
        if (!own.isEmpty()) {
            queues.put(owner, own);
        }
        return element;
    }
}
