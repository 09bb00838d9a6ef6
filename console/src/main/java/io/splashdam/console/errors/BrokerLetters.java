package io.splashdam.console.errors;

import io.splashdam.broker.Broker;
import io.splashdam.console.read.Readers;
import io.splashdam.console.snapshot.Snapshot;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** Finds the dead letters of all applications and connectors that use the cluster of this broker. */
final class BrokerLetters implements LetterLog {
    private final Broker broker;
    private final Discovery discovery;

    BrokerLetters(Broker broker, Readers readers) {
        this.broker = broker;
        this.discovery = new Discovery(readers);
    }

    @Override
    public List<Found> find(Snapshot snapshot, BooleanSupplier hasTime) {
        long ofLedger = Discovery.version(snapshot.topics().get(Ledger.TOPIC));
        return discovery.update(snapshot, hasTime).stream()
                .map(topic -> new Found(topic.image(), List.of(Discovery.version(topic), ofLedger)))
                .toList();
    }

    @Override
    public boolean isComplete() {
        return discovery.pending() == 0;
    }

    @Override
    public boolean exists(UUID topicId) {
        return broker.image().topic(topicId) != null;
    }

    @Override
    public String ledger() {
        return Ledger.TOPIC;
    }

    @Override
    public LedgerTransaction openTransaction() {
        return LedgerTransaction.open(broker.client());
    }
}
