package io.splashdam.server.api.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.coordinator.ClientPattern;
import io.splashdam.broker.coordinator.transaction.DescribedTransaction;
import io.splashdam.broker.coordinator.transaction.ListedTransactions;
import io.splashdam.broker.coordinator.transaction.Transaction;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.coordinator.transaction.TransactionState;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * ListTransactions (key 66), versions 0 to 2: returns the transactional ids of this coordinator and the states of their
 * transactions.
 *
 * <p>Version 1 can filter by the time that a transaction has been open (KIP-994). Version 2 can filter by a regular
 * expression in RE2 syntax, which must match the whole transactional id (KIP-1152).
 *
 * <p>It only returns the transactional ids on which the client has DESCRIBE.
 */
record ListTransactions(TransactionCoordinator transactions, InstantSource clock)
        implements RequestHandler<ListTransactionsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            ListTransactionsRequestData request, RequestContext requestContext) {
        String text = Objects.requireNonNullElse(request.transactionalIdPattern(), "");
        if (ClientPattern.flawOf(text) != null) {
            return Futures.completed(invalidPattern());
        }
        long nowMs = clock.millis();
        return transactions.list().thenApply(listed -> {
            var response = toWire(request, listed, nowMs);
            var states = response.transactionStates();
            states.removeIf(each -> !requestContext
                    .permissions()
                    .allows(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, each.transactionalId()));
            if (text.isEmpty()) {
                return response;
            }
            List<String> ids =
                    states.stream().map(each -> each.transactionalId()).toList();
            if (!ClientPattern.isAffordable(List.of(text), ids)) {
                return invalidPattern();
            }
            Predicate<String> pattern = ClientPattern.compile(text);
            states.removeIf(each -> !pattern.test(each.transactionalId()));
            return response;
        });
    }

    private static ListTransactionsResponseData invalidPattern() {
        return new ListTransactionsResponseData().setErrorCode(ErrorCode.INVALID_REGULAR_EXPRESSION.code());
    }

    private static ListTransactionsResponseData toWire(
            ListTransactionsRequestData request, ListedTransactions listed, long nowMs) {
        Set<Long> producerIds = new HashSet<>(request.producerIdFilters());
        ListTransactionsResponseData response = new ListTransactionsResponseData();
        Set<TransactionState> states = new HashSet<>();
        for (String name : request.stateFilters()) {
            TransactionState state = TransactionState.of(name);
            if (state == null) {
                response.unknownStateFilters().add(name);
            } else {
                states.add(state);
            }
        }
        if (!listed.error().isNone()) {
            return response.setErrorCode(listed.error().code());
        }
        for (DescribedTransaction each : listed.transactions()) {
            Transaction transaction = each.transaction();
            if (transaction != null
                    && (producerIds.isEmpty() || producerIds.contains(transaction.producerId()))
                    && isWanted(request, states, transaction, nowMs)) {
                response.transactionStates()
                        .add(new ListTransactionsResponseData.TransactionState()
                                .setTransactionalId(each.transactionalId())
                                .setProducerId(transaction.producerId())
                                .setTransactionState(transaction.state().kafkaName()));
            }
        }
        return response;
    }

    private static boolean isWanted(
            ListTransactionsRequestData request, Set<TransactionState> states, Transaction transaction, long nowMs) {
        return (request.stateFilters().isEmpty() || states.contains(transaction.state()))
                && isOpenFor(request.durationFilter(), transaction, nowMs);
    }

    private static boolean isOpenFor(long durationMs, Transaction transaction, long nowMs) {
        return durationMs < 0 || transaction.isPending() && nowMs - transaction.startMs() > durationMs;
    }
}
