package io.splashdam.server.wire;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.server.net.Payload;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.FinalizedFeatureKeyCollection;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKey;
import org.apache.kafka.common.message.ApiVersionsResponseData.SupportedFeatureKeyCollection;

/**
 * Builds the responses to ApiVersions requests (key 18).
 *
 * <ul>
 * <li>0-2: the supported APIs; from version 1 with the throttle time
 * <li>3 (KIP-511): the client sends the name and version of its software; the body is flexible, but the response header
 * is not
 * <li>3 (KIP-584): also the features, see {@link Feature}; features with a minimum level of 0 are left out, because
 * clients could not read them
 * <li>4: also features with a minimum level of 0
 * <li>5 (KIP-1242): the client sends the cluster id and node id that it expects; another broker tells it to bootstrap
 * again
 * <li>higher versions: a response of version 0 with UNSUPPORTED_VERSION and the supported versions
 * </ul>
 */
public final class ApiVersionsResponse {
    private static final Pattern SOFTWARE = Pattern.compile("[a-zA-Z0-9](?:[a-zA-Z0-9\\-.]*[a-zA-Z0-9])?");

    private static final int UNKNOWN_NODE = -1;
    private static final int FIRST_WITH_LEVEL_0 = 4;

    private ApiVersionsResponse() {}

    /** Returns the response to a request of a supported version. */
    public static ApiVersionsResponseData create(
            SupportedApis apis, ApiVersionsRequestData request, short version, ClusterImage image) {
        if (version >= 3 && !isValid(request, version)) {
            return new ApiVersionsResponseData().setErrorCode(ErrorCode.INVALID_REQUEST.code());
        }
        if (version >= 5 && isForOtherBroker(request, image.clusterId(), image.nodeId())) {
            return new ApiVersionsResponseData().setErrorCode(ErrorCode.REBOOTSTRAP_REQUIRED.code());
        }
        return new ApiVersionsResponseData()
                .setApiKeys(apis.toCollection())
                .setSupportedFeatures(supportedFeatures(version, image))
                .setFinalizedFeatures(finalizedFeatures(image))
                .setFinalizedFeaturesEpoch(image.featuresEpoch());
    }

    /**
     * Returns the supported levels. They include all finalized levels of a cluster, because its controller only
     * registers brokers that support them.
     */
    private static SupportedFeatureKeyCollection supportedFeatures(short version, ClusterImage image) {
        SupportedFeatureKeyCollection features = new SupportedFeatureKeyCollection();
        for (Map.Entry<String, Integer> finalized : finalizedLevels(image).entrySet()) {
            Feature feature = Feature.of(finalized.getKey());
            int level = finalized.getValue();
            int min = feature == null ? 0 : Math.min(level, feature.minLevel());
            int max = feature == null ? level : Math.max(level, feature.maxLevel());
            if (min > 0 || version >= FIRST_WITH_LEVEL_0) {
                features.add(new SupportedFeatureKey()
                        .setName(finalized.getKey())
                        .setMinVersion((short) min)
                        .setMaxVersion((short) max));
            }
        }
        return features;
    }

    private static FinalizedFeatureKeyCollection finalizedFeatures(ClusterImage image) {
        FinalizedFeatureKeyCollection features = new FinalizedFeatureKeyCollection();
        for (Map.Entry<String, Integer> finalized : finalizedLevels(image).entrySet()) {
            short level = finalized.getValue().shortValue();
            if (level > 0) {
                features.add(new FinalizedFeatureKey()
                        .setName(finalized.getKey())
                        .setMinVersionLevel(level)
                        .setMaxVersionLevel(level));
            }
        }
        return features;
    }

    private static Map<String, Integer> finalizedLevels(ClusterImage image) {
        Map<String, Integer> levels = new LinkedHashMap<>();
        for (Feature feature : Feature.values()) {
            levels.put(feature.key(), (int) feature.finalizedLevel(image));
        }
        levels.putAll(image.features().levels());
        return levels;
    }

    /**
     * Returns the response to {@link DecodedRequest.UnsupportedApiVersions}. It has version 0, which every client can
     * read.
     */
    public static Payload createForUnsupportedVersion(SupportedApis apis, RequestHeader header) {
        ApiVersionsResponseData response = new ApiVersionsResponseData()
                .setErrorCode(ErrorCode.UNSUPPORTED_VERSION.code())
                .setApiKeys(apis.toCollection());
        return ResponseEncoder.encode(header, response, (short) 0);
    }

    private static boolean isForOtherBroker(ApiVersionsRequestData request, String clusterId, int nodeId) {
        return request.clusterId() != null && !(request.clusterId().equals(clusterId) && request.nodeId() == nodeId);
    }

    /** Checks the software name and version, and that cluster id and node id are either both set or both missing. */
    private static boolean isValid(ApiVersionsRequestData request, short version) {
        boolean isHalfAddressed = (request.clusterId() == null) != (request.nodeId() == UNKNOWN_NODE);
        return SOFTWARE.matcher(request.clientSoftwareName()).matches()
                && SOFTWARE.matcher(request.clientSoftwareVersion()).matches()
                && !(version >= 5 && isHalfAddressed);
    }
}
