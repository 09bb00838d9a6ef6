package io.splashdam.app.backup;

import io.splashdam.app.stopped.StoredLog;
import io.splashdam.broker.backup.remote.BackedUpTopic;
import io.splashdam.pipeline.internal.metadata.RestoredTopic;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.Words;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EventTimeTopics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Produces the committed records of one topic of a backup to a running cluster. The n-th record of a partition gets the offset n,
 * so the end offsets show where an interrupted restore continues.
 */
final class TopicRestore implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 32 << 20;

    /**
     * Replace the topic's own settings during the copy, so that all records are accepted with their timestamps, and stay. A record
     * may have fitted only with another compression, or before the topic's limit was lowered.
     */
    private static final Map<String, String> WHILE_COPYING = Map.of(
            "max.message.bytes",
            String.valueOf(MAX_REQUEST_BYTES),
            "message.timestamp.type",
            "CreateTime",
            "message.timestamp.before.max.ms",
            String.valueOf(Long.MAX_VALUE),
            "message.timestamp.after.max.ms",
            String.valueOf(Long.MAX_VALUE),
            "retention.bytes",
            "-1",
            "retention.ms",
            "-1",
            "cleanup.policy",
            "delete");

    // The positions of two fields in a value of __transaction_state.
    private static final int PRODUCER_ID = 2;
    private static final int STATUS = 16;
    private static final byte PREPARE_COMMIT = 2;

    private final BackedUpTopic source;
    private final String name;
    private final ConnectOptions connect;
    private final Duration timeout;
    private final CopyReport report;
    private final Set<Long> committing;
    private final Admin admin;
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    TopicRestore(BackedUpTopic source, String name, ConnectOptions connect, int timeoutMs, CopyReport report)
            throws IOException {
        this.source = source;
        this.name = name;
        this.connect = connect;
        this.report = report;
        timeout = Duration.ofMillis(timeoutMs);
        committing = committingProducers(source);
        admin = connect.admin(timeoutMs);
    }

    /** Returns the producers whose commit was decided, while some partitions may lack its marker. */
    private static Set<Long> committingProducers(BackedUpTopic source) throws IOException {
        Map<ByteBuffer, Long> byId = new HashMap<>();
        for (Path log : source.transactionLogs()) {
            new StoredLog(log).forEach(record -> {
                ByteBuffer value = record.value();
                byId.compute(
                        record.key(),
                        (id, old) -> value != null && value.get(STATUS) == PREPARE_COMMIT
                                ? value.getLong(PRODUCER_ID)
                                : null);
            });
        }
        return Set.copyOf(byId.values());
    }

    void run() throws IOException {
        int partitions = source.topic().partitions();
        Map<String, String> whileCopying = new HashMap<>(source.topic().configs());
        whileCopying.putAll(WHILE_COPYING);
        long[] present = new long[partitions];
        if (!create(whileCopying)) {
            present = countRestored();
            configure(whileCopying);
        }
        report.note("restoring " + Words.count(partitions, "partition") + " to '" + name + "', which has "
                + Words.count(Arrays.stream(present).sum(), "record"));
        Map<String, Object> defaults = Map.of(
                "max.block.ms",
                timeout.toMillis(),
                "enable.metrics.push",
                "false",
                "max.request.size",
                MAX_REQUEST_BYTES,
                "compression.type",
                "lz4");
        try (var producer = new KafkaProducer<>(
                connect.clientConfig(defaults), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int number = 0; number < partitions; number++) {
                copy(number, present[number], producer);
            }
        }
        configure(finalSettings());
        continueClients();
    }

    /** With this setting, our brokers count the retention from now on, so that old records do not expire at once. */
    private Map<String, String> finalSettings() {
        Map<String, String> settings = EventTimeTopics.settings(source.topic().configs());
        if (!EventTimeTopics.UNLIMITED.equals(settings.get(EventTimeTopics.AFTER_MAX_MS))) {
            report.note("topic '" + name + "' has its own " + EventTimeTopics.AFTER_MAX_MS
                    + ", so records whose timestamps are older than its retention expire at once");
        }
        return settings;
    }

    private void continueClients() throws IOException {
        Map<String, Object> config =
                connect.clientConfig(Map.of("fetch.max.wait.ms", 10, "enable.metrics.push", false));
        try (LogClient log = KafkaCluster.at(connect.bootstrap(), config)) {
            // In a compacted topic, a source that starts again replaces the old rows, and adds the changes since the
            // backup.
            if (!source.topic().configs().getOrDefault("cleanup.policy", "").contains("compact")) {
                RestoredTopic.announce(log, name);
            }
            if (name.equals(source.topic().name())) {
                new RestoredReaders(source, committing, report).run(log, admin, connect.bootstrap());
            }
        }
    }

    /** Returns false if the topic exists. */
    private boolean create(Map<String, String> configs) {
        var created = admin.createTopics(
                        List.of(new NewTopic(name, Optional.of(source.topic().partitions()), Optional.empty())
                                .configs(configs)))
                .all();
        if (KafkaFailures.failureOf(created) instanceof TopicExistsException) {
            return false;
        }
        KafkaFailures.await(created, "creating topic '" + name + "'", connect.bootstrap());
        return true;
    }

    /** Returns the end offsets. Fails unless each partition is empty, or ends with the record that belongs there. */
    private long[] countRestored() throws IOException {
        long[] ends = new long[source.topic().partitions()];
        Map<String, Object> defaults = Map.of("enable.metrics.push", "false", "fetch.max.wait.ms", 0);
        try (var consumer = new KafkaConsumer<>(
                connect.clientConfig(defaults), new ByteBufferDeserializer(), new ByteBufferDeserializer())) {
            if (consumer.partitionsFor(name, timeout).size() != ends.length) {
                throw conflict("exists with another number of partitions");
            }
            for (int number = 0; number < ends.length; number++) {
                var partition = new TopicPartition(name, number);
                consumer.assign(List.of(partition));
                ends[number] = consumer.endOffsets(List.of(partition), timeout).getOrDefault(partition, 0L);
                if (ends[number] > 0) {
                    consumer.seek(partition, ends[number] - 1);
                    var last = consumer.poll(timeout).records(partition);
                    if (last.isEmpty() || !isOfBackup(last.get(0))) {
                        throw conflict("has other records");
                    }
                }
            }
        }
        return ends;
    }

    private boolean isOfBackup(ConsumerRecord<ByteBuffer, ByteBuffer> found) throws IOException {
        boolean[] isFound = {false};
        forEach(
                found.partition(),
                (record, index) -> isFound[0] |= index == found.offset()
                        && record.timestamp() == found.timestamp()
                        && Objects.equals(record.key(), found.key())
                        && Objects.equals(record.value(), found.value()));
        return isFound[0];
    }

    private void copy(int partition, long present, KafkaProducer<byte[], byte[]> producer) throws IOException {
        forEach(partition, (record, index) -> {
            throwFailure();
            if (index >= present) {
                var _ = producer.send(StoredLog.copy(record, name, partition), (written, e) -> {
                    if (e != null || (written.hasOffset() && written.offset() != index)) {
                        failure.compareAndSet(
                                null, e != null ? new KafkaException(e) : conflict("is written by another producer"));
                    }
                });
                report.show(() -> name + "-" + partition + ": " + index + " records");
            }
        });
        producer.flush();
        throwFailure();
    }

    private void throwFailure() {
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    private void forEach(int partition, ObjLongConsumer<Record> action) throws IOException {
        var log = new StoredLog(source.logs().get(partition));
        if (log.unreadableBytes() > 0) {
            throw new IOException(source.logs().get(partition) + " has a torn or damaged batch; use restore-log");
        }
        committing.forEach(log::commit);
        long start = source.startOffsets().getOrDefault(partition, 0L);
        long[] index = {0};
        log.forEach(record -> {
            if (record.offset() >= start) {
                action.accept(record, index[0]++);
            }
        });
    }

    private void configure(Map<String, String> configs) {
        Map<String, AlterConfigOp> changes = new HashMap<>();
        WHILE_COPYING
                .keySet()
                .forEach(key ->
                        changes.put(key, new AlterConfigOp(new ConfigEntry(key, null), AlterConfigOp.OpType.DELETE)));
        configs.forEach((key, value) ->
                changes.put(key, new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        KafkaFailures.await(
                admin.incrementalAlterConfigs(Map.of(topic, changes.values())).all(),
                "configuring topic '" + name + "'",
                connect.bootstrap());
    }

    private CommandFailure conflict(String what) {
        return new CommandFailure(
                ExitCode.CONFLICT,
                "topic '" + name + "' " + what,
                "choose another name with --as, or stop its producers and delete it");
    }

    @Override
    public void close() {
        admin.close();
    }
}
