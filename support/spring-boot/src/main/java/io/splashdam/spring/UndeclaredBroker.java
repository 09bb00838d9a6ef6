package io.splashdam.spring;

import org.apache.kafka.clients.CommonClientConfigs;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.core.env.Environment;

/**
 * Handles settings that name neither a cluster nor the directory of an embedded broker. A service that has lost the address of its
 * cluster would otherwise look healthy, read nothing, and write to a directory that ends with its container.
 */
final class UndeclaredBroker {
    private static final Logger log = LoggerFactory.getLogger(UndeclaredBroker.class);
    private static final String MISSING = NoClusterCondition.SHARED + " is not set";
    private static final String REMEDY =
            "name the cluster, or choose an embedded broker with splashdam.embedded.directory";

    private UndeclaredBroker() {}

    /** Refuses an embedded broker if the settings or the platform call for a cluster. */
    static void expectPlausible(SplashdamProperties own, KafkaProperties kafka, Environment environment) {
        if (needForCluster(own, kafka, environment) instanceof String need) {
            throw PipelineFailure.usage(MISSING + ", although " + need, REMEDY);
        }
    }

    static void warn() {
        log.warn("{}, so the pipeline runs on a broker in this process; {}", MISSING, REMEDY);
    }

    private static @Nullable String needForCluster(
            SplashdamProperties own, KafkaProperties kafka, Environment environment) {
        String protocol = kafka.getProperties()
                .getOrDefault(
                        CommonClientConfigs.SECURITY_PROTOCOL_CONFIG,
                        kafka.getSecurity().getProtocol());
        if (protocol != null && !protocol.equalsIgnoreCase("PLAINTEXT")) {
            return "Kafka's clients have the protocol " + protocol;
        }
        if (own.replicationFactor() != null) {
            return "splashdam.replication-factor is set";
        }
        CloudPlatform platform = CloudPlatform.getActive(environment);
        return platform == null || platform == CloudPlatform.NONE ? null : "the service runs on " + platform;
    }
}
