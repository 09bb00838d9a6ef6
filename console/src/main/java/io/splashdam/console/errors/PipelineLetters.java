package io.splashdam.console.errors;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.console.LetterLedger;
import io.splashdam.broker.console.RemoteCluster;
import io.splashdam.console.read.ClientTopics;
import io.splashdam.console.snapshot.Snapshot;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the dead letters of one pipeline, for a process without a broker. On our brokers, it shares the ledger with their consoles.
 * On Apache Kafka, the ledger has a name that the ACLs of the pipeline cover.
 */
final class PipelineLetters implements LetterLog {
    private final RemoteCluster cluster;
    private final ClientTopics topics;
    private List<TopicImage> found = List.of();
    private @Nullable String ledger;
    private long searches;

    PipelineLetters(RemoteCluster cluster, ClientTopics topics) {
        this.cluster = cluster;
        this.topics = topics;
    }

    /** Returns true for the topics that the console of a pipeline may access. */
    static boolean isVisible(RemoteCluster cluster, String topic) {
        return topic.equals(Ledger.TOPIC)
                || topic.equals(cluster.pipelineId() + LetterLedger.SUFFIX)
                || cluster.isOwn().test(topic);
    }

    /** No report has the ends of these few topics, so each search counts as a change. */
    @Override
    public List<Found> find(Snapshot snapshot, BooleanSupplier hasTime) {
        found = cluster.deadLetterTopics().stream()
                .flatMap(name -> Stream.ofNullable(topics.find(name)))
                .toList();
        if (ledger == null && !found.isEmpty()) {
            ledger = topics.isOfSplashdam(found.getFirst().name())
                    ? Ledger.TOPIC
                    : cluster.pipelineId() + LetterLedger.SUFFIX;
        }
        List<Long> version = List.of(++searches);
        return found.stream().map(topic -> new Found(topic, version)).toList();
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public boolean exists(UUID topicId) {
        return found.stream().anyMatch(topic -> topic.id().equals(topicId));
    }

    @Override
    public @Nullable String ledger() {
        return ledger;
    }

    @Override
    public LedgerTransaction openTransaction() {
        return new LedgerTransaction.InCluster(topics.connection(), Objects.requireNonNull(ledger));
    }
}
