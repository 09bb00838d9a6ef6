package io.splashdam.kraft.formation;

import io.splashdam.broker.config.AuthorizerConfig;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.Endpoint;
import io.splashdam.broker.config.ListenerConfig;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.kraft.metadata.FeatureLevels;
import io.splashdam.kraft.rpc.BlockingConnection;
import io.splashdam.server.login.ClientSecurity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.VersionRange;

/** Refuses a cluster that uses what this broker does not support. */
public final class Compatibility {
    /** The first version that filters by the type of group. */
    private static final int LIST_GROUPS_VERSION = 5;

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

    /** Checks the metadata and the groups of a cluster that a broker joins for the first time. */
    public static void check(MetadataImage image, BrokerConfig config, ClientSecurity toBrokers) throws IOException {
        checkTopics(image);
        String listener = Objects.requireNonNull(config.cluster()).interBrokerListener();
        List<BrokerRegistration> brokers = image.cluster().brokers().values().stream()
                .filter(broker -> broker.id() != config.nodeId() && !broker.fenced())
                .toList();
        for (BrokerRegistration broker : brokers) {
            checkListeners(broker, listener, config);
        }
        if (FeatureLevels.allowsShareGroups(image.features().finalizedVersions())) {
            for (BrokerRegistration broker : brokers) {
                checkGroups(broker.node(listener).orElseThrow(), listener, toBrokers);
            }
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

    /** Kafka enables share groups by default, so only the brokers can tell whether they are in use. */
    private static void checkGroups(Node broker, String listener, ClientSecurity security) throws IOException {
        var request = new ListGroupsRequestData().setTypesFilter(List.of("share"));
        var address = new Endpoint(listener, broker.host(), broker.port());
        ListGroupsResponseData response;
        try (var connection = new BlockingConnection(address, security)) {
            response = (ListGroupsResponseData) connection.send(request, LIST_GROUPS_VERSION);
        } catch (IOException e) {
            throw new IOException(
                    "broker " + broker.id() + " does not answer at " + address.address() + " (" + FailureText.of(e)
                            + ")",
                    e);
        }
        if (response.errorCode() != Errors.NONE.code()) {
            throw new IOException(
                    "broker " + broker.id() + " cannot list its groups (" + Errors.forCode(response.errorCode()) + ")");
        }
        if (!response.groups().isEmpty()) {
            var group = response.groups().get(0);
            throw new JoinRefusedException("the cluster has the " + group.groupType() + " group " + group.groupId()
                    + ", but such groups are not supported yet: delete them before this broker joins,"
                    + " which loses their offsets");
        }
    }
}
