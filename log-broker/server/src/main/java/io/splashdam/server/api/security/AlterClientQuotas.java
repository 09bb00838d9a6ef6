package io.splashdam.server.api.security;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.QuotaChange;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.config.setting.IpLiteral;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.LimitedSecurityChanges;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * AlterClientQuotas (key 49), versions 0 and 1: sets and removes quotas of users, client ids and IP addresses (KIP-546).
 *
 * <p>Version 1 is flexible. Host names are not accepted as addresses.
 *
 * <p>Requires ALTER_CONFIGS on the cluster.
 */
record AlterClientQuotas(LimitedSecurityChanges changes) implements RequestHandler<AlterClientQuotasRequestData> {
    static final String ENTITY_RULE =
            "An entity consists of a user, a client-id, both of them, or an ip. Names must not be empty.";

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            AlterClientQuotasRequestData request, RequestContext requestContext) {
        Outcome refusal = Refusals.ofCluster(requestContext.permissions(), AclOperation.ALTER_CONFIGS);
        List<CompletionStage<AlterClientQuotasResponseData.EntryData>> parts = new ArrayList<>();
        for (EntryData entry : request.entries()) {
            CompletionStage<Outcome> change = refusal == null
                    ? alter(entry, request.validateOnly(), requestContext.permissions())
                    : Futures.completed(refusal);
            parts.add(change.thenApply(outcome -> result(entry, outcome)));
        }
        return Futures.combine(parts, entries -> new AlterClientQuotasResponseData().setEntries(entries));
    }

    private CompletionStage<Outcome> alter(EntryData entry, boolean validateOnly, Permissions permissions) {
        QuotaEntity entity = entityOf(entry);
        if (entity == null) {
            return invalid(ENTITY_RULE);
        }
        var change = new QuotaChange(entity, new TreeMap<>(), new TreeSet<>());
        Set<String> keys = new HashSet<>();
        for (OpData operation : entry.ops()) {
            String problem = keys.add(operation.key()) ? check(entity, operation) : "A quota is listed more than once.";
            if (problem != null) {
                return invalid(problem);
            }
            if (operation.remove()) {
                change.removed().add(operation.key());
            } else {
                change.values().put(operation.key(), operation.value());
            }
        }
        EventLine event = EventLine.of("quota.changed")
                .with("entity", entity.parts())
                .with("set", change.values())
                .with("removed", change.removed());
        return changes.onBehalfOf(permissions.caller())
                .alterQuotas(change, validateOnly)
                .thenApply(outcome -> AuditEvents.record(permissions, event, validateOnly, outcome));
    }

    private static @Nullable QuotaEntity entityOf(EntryData entry) {
        Map<String, String> parts = new HashMap<>();
        for (var part : entry.entity()) {
            if (!QuotaEntity.TYPES.contains(part.entityType())
                    || "".equals(part.entityName())
                    || parts.containsKey(part.entityType())) {
                return null;
            }
            parts.put(part.entityType(), Objects.requireNonNullElse(part.entityName(), QuotaEntity.DEFAULT));
        }
        return parts.isEmpty() || (parts.containsKey(QuotaEntity.IP) && parts.size() > 1)
                ? null
                : QuotaEntity.of(parts);
    }

    private static @Nullable String check(QuotaEntity entity, OpData operation) {
        if (operation.remove()) {
            return null;
        }
        String ip = entity.ip();
        if (ip != null && !ip.equals(QuotaEntity.DEFAULT) && IpLiteral.parse(ip) == null) {
            return "The ip must be an IP address, such as 10.0.0.1.";
        }
        QuotaType type = QuotaType.of(operation.key());
        if (type == null || (type == QuotaType.CONNECTION) != (ip != null)) {
            return ip != null
                    ? "The only quota of an ip is connection_creation_rate."
                    : "The quotas of users and client ids are producer_byte_rate, consumer_byte_rate, request_percentage"
                            + " and controller_mutation_rate.";
        }
        return type.isValid(operation.value())
                ? null
                : type.key() + "=" + operation.value()
                        + ": expected a positive number, and a whole one for bytes and connections.";
    }

    private static CompletionStage<Outcome> invalid(String message) {
        return Futures.completed(new Outcome(ErrorCode.INVALID_REQUEST, message, null));
    }

    private static AlterClientQuotasResponseData.EntryData result(EntryData entry, Outcome outcome) {
        var result = new AlterClientQuotasResponseData.EntryData()
                .setErrorCode(outcome.error().code())
                .setErrorMessage(outcome.isDone() ? null : outcome.message());
        for (var part : entry.entity()) {
            result.entity()
                    .add(new AlterClientQuotasResponseData.EntityData()
                            .setEntityType(part.entityType())
                            .setEntityName(part.entityName()));
        }
        return result;
    }
}
