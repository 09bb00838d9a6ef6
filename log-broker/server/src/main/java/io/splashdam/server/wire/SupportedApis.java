package io.splashdam.server.wire;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;

/** Lists the APIs and versions that the broker supports and announces to clients. Immutable. */
public final class SupportedApis {
    /** All APIs, as a broker in a cluster supports them. */
    public static final SupportedApis ALL = new SupportedApis(true);

    /** The APIs of a single node, which has no nodes to add or remove. */
    public static final SupportedApis SINGLE_NODE = new SupportedApis(false);

    /**
     * The lowest version of Produce that is announced, although versions below 3 are rejected. If the announced
     * versions did not begin with 0, librdkafka would assume a broker without message format 2 and disable its
     * compression codecs (KAFKA-18659).
     */
    private static final short LISTED_PRODUCE_MIN = 0;

    private final Set<KafkaApi> apis = EnumSet.noneOf(KafkaApi.class);

    private SupportedApis(boolean isCluster) {
        for (KafkaApi api : KafkaApi.values()) {
            if (isCluster || !api.requiresCluster()) {
                apis.add(api);
            }
        }
    }

    /** Returns whether the API is supported in any version. */
    public boolean isKnown(short apiKey) {
        return apis.contains(KafkaApi.of(apiKey));
    }

    /** Returns whether the API is supported in this version. */
    public boolean isSupported(short apiKey, short version) {
        KafkaApi api = KafkaApi.of(apiKey);
        return api != null && apis.contains(api) && api.isSupported(version);
    }

    /** Returns the keys of all supported APIs in ascending order. */
    public List<Short> keys() {
        return apis.stream().map(KafkaApi::key).toList();
    }

    /** Returns the supported APIs in the form of an ApiVersions response. */
    ApiVersionCollection toCollection() {
        ApiVersionCollection listed = new ApiVersionCollection();
        for (KafkaApi api : apis) {
            listed.add(new ApiVersion()
                    .setApiKey(api.key())
                    .setMinVersion(api == KafkaApi.PRODUCE ? LISTED_PRODUCE_MIN : api.minVersion())
                    .setMaxVersion(api.maxVersion()));
        }
        return listed;
    }
}
