package io.splashdam.server.api.security;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntityData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.EntryData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData.ValueData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * DescribeClientQuotas (key 48), versions 0 and 1: returns the quotas of the entities that match a filter (KIP-546).
 *
 * <p>Version 1 is flexible.
 *
 * <p>Requires DESCRIBE_CONFIGS on the cluster.
 */
record DescribeClientQuotas(Supplier<ClusterImage> images) implements RequestHandler<DescribeClientQuotasRequestData> {
    private static final byte EXACT = 0;
    private static final byte ANY = 2;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeClientQuotasRequestData request, RequestContext requestContext) {
        Outcome refusal = Refusals.ofCluster(requestContext.permissions(), AclOperation.DESCRIBE_CONFIGS);
        if (refusal == null) {
            refusal = check(request.components());
        }
        var response = new DescribeClientQuotasResponseData();
        if (refusal != null) {
            return Futures.completed(response.setErrorCode(refusal.error().code())
                    .setErrorMessage(refusal.message())
                    .setEntries(null));
        }
        images.get().security().quotas().forEach((entity, values) -> {
            if (matches(request, entity.parts())) {
                response.entries().add(toWire(entity, values));
            }
        });
        return Futures.completed(response);
    }

    private static @Nullable Outcome check(List<ComponentData> components) {
        Set<String> types = new HashSet<>();
        for (ComponentData each : components) {
            if (!QuotaEntity.TYPES.contains(each.entityType())) {
                ErrorCode error =
                        each.entityType().isEmpty() ? ErrorCode.INVALID_REQUEST : ErrorCode.UNSUPPORTED_VERSION;
                return new Outcome(error, AlterClientQuotas.ENTITY_RULE, null);
            }
            if (!types.add(each.entityType()) || (types.contains(QuotaEntity.IP) && types.size() > 1)) {
                return new Outcome(ErrorCode.INVALID_REQUEST, AlterClientQuotas.ENTITY_RULE, null);
            }
            if (each.matchType() < EXACT
                    || each.matchType() > ANY
                    || (each.matchType() == EXACT) == (each.match() == null)) {
                return new Outcome(
                        ErrorCode.INVALID_REQUEST, "Use match type 0 with a name, or 1 or 2 without one.", null);
            }
        }
        return null;
    }

    private static boolean matches(DescribeClientQuotasRequestData filter, Map<String, String> parts) {
        for (ComponentData each : filter.components()) {
            String name = parts.get(each.entityType());
            if (name == null || (each.matchType() != ANY && !Objects.equals(each.match(), QuotaEntity.toWire(name)))) {
                return false;
            }
        }
        return !filter.strict() || parts.size() == filter.components().size();
    }

    private static EntryData toWire(QuotaEntity entity, Map<String, Double> values) {
        var entry = new EntryData();
        entity.parts()
                .forEach((type, name) -> entry.entity()
                        .add(new EntityData().setEntityType(type).setEntityName(QuotaEntity.toWire(name))));
        values.forEach(
                (key, value) -> entry.values().add(new ValueData().setKey(key).setValue(value)));
        return entry;
    }
}
