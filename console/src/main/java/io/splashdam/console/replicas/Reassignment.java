package io.splashdam.console.replicas;

import java.util.List;

/**
 * A reassignment that is running (KIP-455). Immutable.
 *
 * @param replicas the old and the new replicas together
 */
public record Reassignment(
        String topic, int partition, List<Integer> replicas, List<Integer> adding, List<Integer> removing) {
    /** Returns the replicas before the reassignment. The controller does not keep their order. */
    public List<Integer> original() {
        return replicas.stream().filter(id -> !adding.contains(id)).toList();
    }

    /** Returns the replicas after the reassignment. */
    public List<Integer> target() {
        return replicas.stream().filter(id -> !removing.contains(id)).toList();
    }
}
