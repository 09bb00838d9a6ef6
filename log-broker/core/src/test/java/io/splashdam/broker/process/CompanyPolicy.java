package io.splashdam.broker.process;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Runs in Apache Kafka's controller. It caps the retention of all topics, and permits few settings unless a name begins with "capped". */
public final class CompanyPolicy implements CreateTopicPolicy, AlterConfigPolicy {
    public static final long MAX_RETENTION_MS = 30 * 86_400_000L;

    private static final Set<String> PERMITTED = Set.of("cleanup.policy", "retention.ms");

    @Override
    public void validate(CreateTopicPolicy.RequestMetadata request) {
        validate(request.topic(), request.configs());
    }

    @Override
    public void validate(AlterConfigPolicy.RequestMetadata request) {
        validate(request.resource().name(), request.configs());
    }

    private static void validate(String topic, Map<String, String> settings) {
        if (Set.of("__consumer_offsets", "__transaction_state").contains(topic)) {
            return;
        }
        long retentionMs = Long.parseLong(settings.getOrDefault("retention.ms", "0"));
        if (retentionMs < 0
                || retentionMs > MAX_RETENTION_MS
                || !(topic.startsWith("capped") || PERMITTED.containsAll(settings.keySet()))) {
            throw new PolicyViolationException("Ask the platform team");
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
}
