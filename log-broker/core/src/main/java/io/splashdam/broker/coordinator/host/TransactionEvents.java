package io.splashdam.broker.coordinator.host;

import io.splashdam.broker.coordinator.transaction.EndTransactionRequest;
import io.splashdam.broker.coordinator.transaction.TransactionListener;
import io.splashdam.broker.coordinator.transaction.TransactionState;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.RepeatLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs events of transactions that their producers did not cause or that were rejected: time-outs, expired ids and
 * refused commits or aborts.
 */
final class TransactionEvents implements TransactionListener {
    private static final Logger LOG = LoggerFactory.getLogger(TransactionEvents.class);
    private static final RepeatLog errors = RepeatLog.of(TransactionEvents.class);

    @Override
    public void onTimedOut(String transactionalId, long producerId, int timeoutMs) {
        LOG.warn(EventLine.of("transaction.timed.out")
                .with("transactional-id", transactionalId)
                .with("producer", producerId)
                .with("timeout-ms", timeoutMs)
                .toString());
    }

    @Override
    public void onEndRejected(
            EndTransactionRequest request, TransactionState known, long knownProducerId, short knownEpoch) {
        errors.warn(EventLine.of("transaction.end.refused")
                .with("transactional-id", request.transactionalId())
                .with("asked", request.isCommit() ? "commit" : "abort")
                .with("version", request.isVersion2() ? 2 : 1)
                .with("producer", request.producerId())
                .with("epoch", request.epoch())
                .with("known-state", known)
                .with("known-producer", knownProducerId)
                .with("known-epoch", knownEpoch)
                .toString());
    }

    @Override
    public void onExpired(String transactionalId) {
        LOG.info(EventLine.of("transactional.id.expired")
                .with("transactional-id", transactionalId)
                .toString());
    }
}
