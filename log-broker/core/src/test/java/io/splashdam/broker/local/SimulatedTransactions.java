package io.splashdam.broker.local;

import io.splashdam.broker.coordinator.transaction.EmbeddedProducer;

/** Creates transactional producers for simulations, which perform the initialization step by step themselves. */
public final class SimulatedTransactions {
    private SimulatedTransactions() {}

    public static LocalTransactionalProducer of(TransactionalProducers broker, EmbeddedProducer producer) {
        return new LocalTransactionalProducer(broker, producer);
    }
}
