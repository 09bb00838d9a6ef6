package io.splashdam.broker.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.random.RandomGenerator;

/**
 * Simulates RocksDB without a write-ahead log. Each write contains data and the changelog position. A crash leaves any
 * version since the last flush. The store may be behind its changelog, but never ahead.
 */
final class SimulatedStore {
    private final TopicPartition changelog;
    private final Deque<Version> versions = new ArrayDeque<>();

    /** @param position the changelog position to which {@code sum} corresponds */
    record Version(int sum, long position) {}

    SimulatedStore(TopicPartition changelog) {
        this.changelog = changelog;
        versions.add(new Version(0, 0));
    }

    TopicPartition changelog() {
        return changelog;
    }

    void write(int sum, long position) {
        versions.add(new Version(sum, position));
    }

    /** Predicts the position on the assumption that the commit succeeds. */
    long nextPosition() {
        return versions.getLast().position() + 1;
    }

    /** Discards some of the newest versions and returns the one that remains on disk. */
    Version crash(RandomGenerator random) {
        for (int i = random.nextInt(versions.size()); i > 0; i--) {
            versions.removeLast();
        }
        Version left = versions.getLast();
        versions.clear();
        versions.add(left);
        return left;
    }

    /** Sets the state after a restore. */
    void restored(int sum, long position) {
        versions.clear();
        versions.add(new Version(sum, position));
    }
}
