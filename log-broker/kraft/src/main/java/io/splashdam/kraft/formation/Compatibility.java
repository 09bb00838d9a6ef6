package io.splashdam.kraft.formation;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.kraft.metadata.FeatureLevels;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.VersionRange;

/** Refuses a cluster that uses what this broker does not support. */
public final class Compatibility {
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";

    private Compatibility() {}

    static void checkFeatures(Map<String, Short> finalized) throws JoinRefusedException {
        Map<String, VersionRange> supported = FeatureLevels.ofBroker();
        for (Map.Entry<String, Short> feature : finalized.entrySet()) {
            VersionRange range = supported.getOrDefault(feature.getKey(), VersionRange.of(0, 0));
            if (!range.contains(feature.getValue())) {
                throw new JoinRefusedException("the cluster has " + feature.getKey() + "=" + feature.getValue()
                        + ", but this version of Splashdam supports " + range + ": use a newer version");
            }
        }
    }

    /** Checks the metadata of a cluster that a broker joins for the first time. */
    public static void check(MetadataImage image, BrokerConfig config) throws JoinRefusedException {
        checkTopics(image);
        checkGroups(image);
        String listener = Objects.requireNonNull(config.cluster()).interBrokerListener();
        List<BrokerRegistration> brokers = image.cluster().brokers().values().stream()
                .filter(broker -> broker.id() != config.nodeId() && !broker.fenced())
                .toList();
        for (BrokerRegistration broker : brokers) {
            checkListeners(broker, listener, config);
        }
    }

    private static void checkTopics(MetadataImage image) throws JoinRefusedException {
        for (String topic : image.topics().topicsByName().keySet()) {
            var settings = image.configs().configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, topic));
            if (Boolean.parseBoolean(
                    settings.getOrDefault("remote.storage.enable", "").strip())) {
                throw new JoinRefusedException("the topic " + topic + " has remote.storage.enable=true,"
                        + " but tiered storage is not supported yet: disable it before this broker joins");
            }
        }
    }

    /** Checks that a broker which joins for the first time would enforce the ACLs of the cluster. */
    public static void checkAcls(MetadataImage image, AuthorizerConfig config) throws JoinRefusedException {
        if (!image.acls().isEmpty() && !config.isEnabled()) {
            throw new JoinRefusedException(
                    "the cluster has ACLs, which this broker would not enforce: set authorizer.class.name="
                            + AuthorizerConfig.STANDARD);
        }
    }

    private static void checkListeners(BrokerRegistration broker, String listener, BrokerConfig config)
            throws JoinRefusedException {
        for (ListenerConfig own : config.network().listeners()) {
            var other = broker.listeners().get(own.name());
            var protocol = config.authentication().protocol(own.name());
            if (other != null && other.securityProtocol().id != protocol.id()) {
                throw new JoinRefusedException(
                        "the listener " + own.name() + " uses " + protocol + " here, but " + other.securityProtocol()
                                + " on broker " + broker.id() + ": use the same listener.security.protocol.map");
            }
        }
        if (!broker.listeners().containsKey(listener)) {
            throw new JoinRefusedException(
                    "inter.broker.listener.name=" + listener + ": broker " + broker.id() + " has only "
                            + String.join(", ", new TreeSet<>(broker.listeners().keySet()))
                            + "; use the same names in listeners");
        }
    }

    private static void checkGroups(MetadataImage image) throws JoinRefusedException {
        for (ConfigResource resource : image.configs().resourceData().keySet()) {
            String topic = image.configs().configMapForResource(resource).getOrDefault(DEAD_LETTER_TOPIC, "");
            if (resource.type() == ConfigResource.Type.GROUP && !topic.isBlank()) {
                throw new JoinRefusedException(
                        "the group " + resource.name() + " has " + DEAD_LETTER_TOPIC + "=" + topic
                                + ", but dead letter topics of share groups are not supported: remove the setting before this broker joins");
            }
        }
    }
}
