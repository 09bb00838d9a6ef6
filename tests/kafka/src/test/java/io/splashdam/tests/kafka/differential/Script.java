package io.splashdam.tests.kafka.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiMessage;

/** A sequence of requests. */
final class Script {
    private final List<Step> steps = new ArrayList<>();

    /** Returns all requests except random and slow ones. */
    static List<Step> whole() {
        Script script = new Script();
        TopicSteps.add(script);
        RecordSteps.add(script);
        FetchSteps.add(script);
        GroupSteps.add(script);
        AdminSteps.add(script);
        ConsumerGroupSteps.add(script);
        TransactionSteps.add(script);
        TransactionProducerSteps.add(script);
        TransactionDataSteps.add(script);
        StreamsGroupSteps.add(script);
        ShareStateSteps.add(script);
        ShareGroupSteps.add(script);
        ShareFetchSteps.add(script);
        return script.steps;
    }

    /**
     * Returns random requests. They are sent to new brokers, because small intended differences would otherwise
     * accumulate.
     */
    static List<Step> ofCombinations() {
        Script script = new Script();
        TopicSteps.add(script);
        CombinationSteps.add(script);
        return script.steps;
    }

    /** Returns whole sessions of share groups. */
    static List<Step> ofShareSessions() {
        Script script = new Script();
        ShareSessionSteps.add(script);
        return script.steps;
    }

    /** Returns the requests that take long. */
    static List<Step> ofEpochs() {
        Script script = new Script();
        EpochSteps.add(script);
        return script.steps;
    }

    /** Adds a request in several versions. */
    Script ask(String name, int[] versions, Function<Side, ? extends ApiMessage> request) {
        for (int version : versions) {
            ask(name, version, request, (side, answer) -> {});
        }
        return this;
    }

    Script ask(String name, int version, Function<Side, ? extends ApiMessage> request) {
        return ask(name, version, request, (side, answer) -> {});
    }

    /**
     * Adds a request.
     *
     * @param learn remembers values of the response
     */
    Script ask(
            String name,
            int version,
            Function<Side, ? extends ApiMessage> request,
            BiConsumer<Side, ApiMessage> learn) {
        steps.add(new Step(name, version, request, learn));
        return this;
    }

    /** Repeats a request until its response is the expected one, and then sends it once more for the comparison. */
    <R extends ApiMessage> Script until(
            String name, int version, Function<Side, ApiMessage> request, Class<R> type, Predicate<R> isExpected) {
        return ask("until " + name, version, side -> side.await(name, version, request, type, isExpected));
    }

    /**
     * Waits until the broker knows these topics and their ids. Kafka's broker learns them shortly after its controller.
     */
    Script known(String... topics) {
        steps.add(new Step(
                "until known: " + String.join(", ", topics),
                12,
                side -> side.awaitTopics(topics),
                (side, answer) -> {}));
        return this;
    }

    /** Waits until the coordinator of these groups is available. The first request creates its topic. */
    Script coordinated(String... groups) {
        steps.add(new Step(
                "until coordinated: " + String.join(", ", groups),
                8,
                side -> side.awaitCoordinator(groups),
                (side, answer) -> {}));
        return this;
    }

    /** Waits until the broker can return producer ids. Kafka's broker first has to request some from its controller. */
    Script producerIds() {
        steps.add(new Step("until there are producer ids", 4, Side::awaitProducerIds, (side, answer) -> {}));
        return this;
    }

    /** Waits until the coordinator of this transactional id is available. */
    Script transactional(String id) {
        steps.add(new Step("until transactions work", 0, side -> side.awaitTransactions(id), (side, answer) -> {}));
        return this;
    }

    /** Waits until the markers of a completed transaction have been written. Kafka writes them after its response. */
    Script settled(String id) {
        steps.add(new Step("until the transaction is over", 0, side -> side.awaitEnded(id), (side, answer) -> {}));
        return this;
    }

    /** Waits until transactions can be started. The first request creates their topic. */
    Script transacting(String transactionalId) {
        steps.add(
                new Step("until transacting", 4, side -> side.awaitTransacting(transactionalId), (side, answer) -> {}));
        return this;
    }

    /** Increases the epochs of these producers one by one, and remembers the producers. */
    Script nearlyUsedUp(int epoch, String... transactionalIds) {
        steps.add(
                new Step("use up epochs", 0, side -> side.useUpEpochs(epoch, transactionalIds), (side, answer) -> {}));
        return this;
    }

    /** Waits until all markers of a transaction have been written. */
    Script ended(String transactionalId) {
        steps.add(new Step(
                "until ended: " + transactionalId, 0, side -> side.awaitEnd(transactionalId), (side, answer) -> {}));
        return this;
    }

    /** Waits until these transactions have all their markers or are not being completed. */
    Script notEnding(String... transactionalIds) {
        steps.add(new Step(
                "until not ending: " + String.join(", ", transactionalIds),
                0,
                side -> side.awaitMarkers(transactionalIds),
                (side, answer) -> {}));
        return this;
    }

    /** Waits until the timeouts of all rebalances of classic groups have passed. */
    Script notRebalancing() {
        steps.add(new Step("until not rebalancing", 4, Side::awaitRebalances, (side, answer) -> {}));
        return this;
    }

    /** Waits until a group has no pending offsets. */
    Script offsetsSettled(String group) {
        steps.add(new Step("until settled: " + group, 8, side -> side.awaitStableOffsets(group), (side, answer) -> {}));
        return this;
    }

    static int[] versions(int... versions) {
        return versions;
    }
}
