package io.splashdam.pipeline.internal.savepoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.console.LetterLedger;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/** Reads from the {@link LetterLedger} which letters of a topic have been replayed or dismissed, and dismisses further ones. Used by one thread. */
final class HandledLetters {
    private final Cluster cluster;
    private final String pipelineId;
    private final String topic;
    private final String topicId;

    /** Is read for the first question, so that a pipeline without letters needs no permission for the ledger. */
    private @Nullable Map<String, BitSet> blocks;

    HandledLetters(Cluster cluster, String pipelineId, String topic) {
        this.cluster = cluster;
        this.pipelineId = pipelineId;
        this.topic = topic;
        this.topicId = cluster.logClient().topicId(topic);
    }

    record Place(int partition, long offset) {}

    boolean contains(int partition, long offset) {
        if (blocks == null) {
            blocks = read();
        }
        BitSet bits = blocks.get(LetterLedger.key(topicId, partition, offset));
        return bits != null && bits.get(LetterLedger.bit(offset));
    }

    /** Marks letters as handled. A console accepts only the entries of a transaction. */
    void dismiss(Set<Place> letters) {
        if (letters.isEmpty()) {
            return;
        }
        LogClient log = cluster.logClient();
        boolean isOfSplashdam = LogClient.isOfSplashdam(log.topicSettings(topic));
        String ledger = isOfSplashdam ? LetterLedger.TOPIC : pipelineId + LetterLedger.SUFFIX;
        Map<String, String> settings = new HashMap<>(LetterLedger.SETTINGS);
        if (!isOfSplashdam) {
            settings.remove("durability");
        }
        log.createTopicIfAbsent(ledger, 1, settings);
        try (OutputTransaction transaction = log.transaction(pipelineId, "splashdam-dismissal")) {
            transaction.open();
            Map<String, BitSet> present = read(ledger);
            Map<String, BitSet> changed = new HashMap<>();
            for (Place letter : letters) {
                changed.computeIfAbsent(
                                LetterLedger.key(topicId, letter.partition, letter.offset),
                                key -> present.getOrDefault(key, new BitSet()))
                        .set(LetterLedger.bit(letter.offset));
            }
            long nowMs = System.currentTimeMillis();
            changed.forEach((key, bits) -> transaction
                    .topic(ledger)
                    .append(0, Row.reusable().wrap(key.getBytes(UTF_8), bits.toByteArray(), nowMs, List.of())));
            transaction.commit();
        }
    }

    private Map<String, BitSet> read() {
        Map<String, String> settings = cluster.logClient().topicSettings(topic);
        if (!settings.containsKey("cleanup.policy")) {
            throw denied("DESCRIBE_CONFIGS on topic " + topic);
        }
        Map<String, BitSet> all = new HashMap<>();
        for (String ledger : LogClient.isOfSplashdam(settings) ? List.of(LetterLedger.TOPIC) : ledgersOnApacheKafka()) {
            try {
                read(ledger)
                        .forEach((key, bits) ->
                                all.computeIfAbsent(key, _ -> new BitSet()).or(bits));
            } catch (LogAccessFailure e) {
                throw e.getCause() instanceof AuthorizationException ? denied("READ on topic " + ledger) : e;
            }
        }
        return all;
    }

    /** With {@code --application-id}, the id is that of an application, and begins with that of its pipeline. */
    private List<String> ledgersOnApacheKafka() {
        Set<String> existing = cluster.topics();
        List<String> ledgers = new ArrayList<>(List.of(pipelineId + LetterLedger.SUFFIX));
        IntStream.range(0, pipelineId.length())
                .filter(end -> pipelineId.charAt(end) == '-')
                .mapToObj(end -> pipelineId.substring(0, end) + LetterLedger.SUFFIX)
                .filter(existing::contains)
                .forEach(ledgers::add);
        return ledgers;
    }

    private Map<String, BitSet> read(String ledger) {
        Map<String, BitSet> found = new HashMap<>();
        if (cluster.logClient().partitionCount(ledger) < 0) {
            return found;
        }
        new TopicScan(cluster.logClient(), ledger).read(_ -> 0, cluster.ends(ledger), (_, _, row) -> {
            byte[] key = row.keyBytes();
            byte[] value = row.valueBytes();
            if (key == null || value == null) {
                return;
            }
            String name = new String(key, UTF_8);
            if (name.equals(FormatVersion.KEY)) {
                FormatVersion.HANDLED_DEAD_LETTERS.check(
                        "topic " + ledger,
                        new String(value, UTF_8),
                        text -> new PipelineException(Reason.FAILED, text));
            } else if (name.startsWith(topicId)) {
                found.put(name, BitSet.valueOf(value));
            }
        });
        return found;
    }

    private PipelineException denied(String permission) {
        return new PipelineException(
                Reason.FAILED,
                "a savepoint must know which dead letters of " + topic + " are open; allow " + permission);
    }
}
