package io.splashdam.kraft.controller;

import io.splashdam.kraft.formation.NodeStatus;
import io.splashdam.kraft.metadata.FeatureLevels;
import io.splashdam.kraft.raft.RaftNode;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.feature.Features;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;

/**
 * Answers ApiVersions on the controller listener. Since version 3 the response has the features and the {@link NodeStatus}.
 * The cluster id and node id that a client may send in version 5 are not checked.
 */
final class ControllerVersions {
    private static final short FIRST_WITH_TAGS = 3;

    /** Older clients fail on a feature whose minimum level is 0. */
    private static final short FIRST_WITH_LEVEL_0 = 4;

    private ControllerVersions() {}

    /**
     * Returns the encoded response.
     *
     * @param status null if the client has not logged in yet
     * @param raft null while the node does not belong to a cluster
     */
    static ByteBuffer respond(RequestHeader header, @Nullable NodeStatus status, @Nullable RaftNode raft) {
        var versions = new ApiVersionsResponseData.ApiVersionCollection();
        Stream.of(ApiKeys.API_VERSIONS, ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE)
                .forEach(key -> versions.add(ApiVersionsResponse.toApiVersion(key)));
        ControllerApis.keys().forEach(key -> key.toApiVersion(false).ifPresent(versions::add));
        if (!header.isApiVersionSupported()) {
            var oldest = new RequestHeader(ApiKeys.API_VERSIONS, (short) 0, header.clientId(), header.correlationId());
            return ResponseBytes.of(
                    oldest,
                    new ApiVersionsResponseData()
                            .setErrorCode(Errors.UNSUPPORTED_VERSION.code())
                            .setApiKeys(versions));
        }
        Map<String, SupportedVersionRange> supported = new TreeMap<>();
        FeatureLevels.ofController()
                .forEach((name, range) -> supported.put(name, new SupportedVersionRange(range.min(), range.max())));
        MetadataImage image = raft == null ? MetadataImage.EMPTY : raft.image().get();
        ApiVersionsResponseData response = new ApiVersionsResponse.Builder()
                .setApiVersions(versions)
                .setSupportedFeatures(Features.supportedFeatures(supported))
                .setFinalizedFeatures(
                        raft == null
                                ? Map.of()
                                : FeatureLevels.finalized(
                                        image.features(), raft.client().kraftVersion()))
                .setFinalizedFeaturesEpoch(image.offset())
                .setAlterFeatureLevel0(header.apiVersion() < FIRST_WITH_LEVEL_0)
                .build()
                .data();
        if (status != null && header.apiVersion() >= FIRST_WITH_TAGS) {
            response.unknownTaggedFields().add(status.toField());
        }
        return ResponseBytes.of(header, response);
    }
}
