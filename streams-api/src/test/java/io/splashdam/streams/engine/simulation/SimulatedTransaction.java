package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.task.Outputs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Simulates the transactions of one producer. A commit that has begun stays pending until it is {@linkplain #decide decided}. */
final class SimulatedTransaction implements OutputTransaction {
    private final SimulatedLog log;
    private final String group;
    private Content next = new Content();
    private Content pending;

    SimulatedTransaction(SimulatedLog log, String group) {
        this.log = log;
        this.group = group;
    }

    /** Sends the records that have been collected, as a remote producer does before its commit. */
    void send() {
        if (log.isRemote()) {
            (pending != null ? pending : next).send();
        }
    }

    /** Commits or aborts the pending commit, if there is one. */
    void decide(boolean isCommit) {
        if (pending != null) {
            pending.end(isCommit);
            pending = null;
        }
    }

    @Override
    public void open() {
        log.writeMarkers(marker -> marker.group().equals(group));
    }

    @Override
    public Outputs.TopicOutput topic(String topic) {
        return new Outputs.TopicOutput() {
            @Override
            public int partitionCount() {
                return log.partitionCount(topic);
            }

            @Override
            public void append(int partition, Row serialized) {
                SimulatedTransaction.this.append(new TopicPartition(topic, partition), Message.of(serialized));
            }
        };
    }

    void append(TopicPartition partition, Message message) {
        next.unsent.add(Map.entry(partition, message));
        next.bytes += message.sizeBytes();
    }

    @Override
    public void offsets(Map<TopicPartition, Long> nextOffsets) {
        next.offsets.putAll(nextOffsets);
    }

    @Override
    public void offsetMetadata(Map<TopicPartition, String> metadata) {
        next.metadata.putAll(metadata);
    }

    @Override
    public long bufferedBytes() {
        return next.bytes;
    }

    @Override
    public Map<TopicPartition, Long> commit() {
        return beginCommit(() -> {}).await();
    }

    @Override
    public PendingCommit beginCommit(Runnable onCompletion) {
        pending = next;
        next = new Content();
        return pending;
    }

    @Override
    public void abort() {
        next.end(false);
        next = new Content();
    }

    @Override
    public void close() {}

    /** Holds the records and offsets of one transaction. */
    private final class Content implements PendingCommit {
        final List<Map.Entry<TopicPartition, Message>> unsent = new ArrayList<>();
        final Map<TopicPartition, Long> ends = new LinkedHashMap<>();
        final Map<TopicPartition, Long> offsets = new HashMap<>();
        final Map<TopicPartition, String> metadata = new HashMap<>();
        long bytes;
        boolean isEnded;

        void send() {
            if (!unsent.isEmpty()) {
                writeOwnMarkers();
            }
            for (Map.Entry<TopicPartition, Message> record : unsent) {
                SimulatedPartition partition = log.partition(record.getKey());
                partition.append(this, record.getValue());
                ends.put(record.getKey(), partition.logEndOffset());
            }
            unsent.clear();
        }

        void end(boolean isCommit) {
            isEnded = true;
            if (isCommit) {
                writeOwnMarkers();
                send();
                addMarker(() -> log.storeOffsets(group, offsets, metadata));
            }
            ends.keySet().forEach(each -> addMarker(() -> log.partition(each).appendMarker(this, isCommit)));
            if (!log.isRemote()) {
                writeOwnMarkers();
            }
        }

        private void addMarker(Runnable write) {
            log.add(new SimulatedLog.Marker(group, SimulatedTransaction.this, write));
        }

        /** A producer cannot begin a transaction before the markers of its last one have been written. */
        private void writeOwnMarkers() {
            log.writeMarkers(marker -> marker.transaction() == SimulatedTransaction.this);
        }

        @Override
        public boolean isComplete() {
            return isEnded;
        }

        @Override
        public Map<TopicPartition, Long> await() {
            if (!isEnded) {
                decide(true);
            }
            return ends;
        }
    }
}
