package io.splashdam.server.api.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.controller.Controller;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.FeatureChange;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.Feature;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * UpdateFeatures (key 57), versions 0 to 2: changes the levels of features (KIP-584).
 *
 * <p>Version 1 adds upgrade types and requests that only validate. Version 2 has one error code for all features.
 *
 * <p>Only {@code transaction.version} has several levels; the level of all other features is fixed ({@link Feature}).
 * An update to the current level succeeds. As in Kafka, one invalid update fails the whole request.
 *
 * <p>This class serves a single node. In a cluster, the controller responds ({@link ForwardedApi}).
 *
 * <p>Requires ALTER on the cluster.
 */
record UpdateFeatures(Supplier<ClusterImage> images, Controller controller)
        implements RequestHandler<UpdateFeaturesRequestData> {
    private static final int FIRST_WITH_TYPES = 1;

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            UpdateFeaturesRequestData request, RequestContext requestContext) {
        ApiMessage unauthorized = ForwardedApi.authorize(request, requestContext);
        if (unauthorized != null) {
            return Futures.completed(unauthorized);
        }
        FeatureUpdateKey toSet = null;
        for (FeatureUpdateKey update : request.featureUpdates()) {
            String refusal = check(update, requestContext.version());
            if (refusal != null) {
                return Futures.completed(refused(ErrorCode.INVALID_UPDATE_VERSION, refusal));
            }
            toSet = update.feature().equals(Feature.TRANSACTION_VERSION.key()) ? update : toSet;
        }
        if (toSet == null) {
            return Futures.completed(done(request));
        }
        CompletionStage<Outcome> set = controller.setTransactionVersion(
                toSet.maxVersionLevel(), changeOf(toSet, requestContext.version()), request.validateOnly());
        return set.thenApply(outcome -> outcome.isDone() ? done(request) : refused(outcome.error(), outcome.message()));
    }

    private @Nullable String check(FeatureUpdateKey update, short version) {
        Feature feature = Feature.of(update.feature());
        int level = update.maxVersionLevel();
        boolean isThere = feature != null && level >= feature.minLevel() && level <= feature.maxLevel();
        if (!isThere) {
            return "Feature " + update.feature() + " cannot be set to level " + level + ": node "
                    + images.get().nodeId() + " " + supported(feature) + ".";
        }
        boolean isKnown = version < FIRST_WITH_TYPES || update.upgradeType() >= 1 && update.upgradeType() <= 3;
        return isKnown ? null : "Upgrade type " + update.upgradeType() + " is not one of 1, 2 and 3.";
    }

    private static String supported(@Nullable Feature feature) {
        if (feature == null) {
            return "does not support it";
        }
        return feature.isFixed()
                ? "supports only level " + feature.maxLevel() + ", which comes with the version of Splashdam"
                : "supports levels " + feature.minLevel() + " to " + feature.maxLevel();
    }

    private static FeatureChange changeOf(FeatureUpdateKey update, short version) {
        if (version < FIRST_WITH_TYPES) {
            // Kafka 4.4 ignores allowDowngrade of version 0.
            return FeatureChange.UPGRADE;
        }
        return FeatureChange.values()[update.upgradeType() - 1];
    }

    private static UpdateFeaturesResponseData done(UpdateFeaturesRequestData request) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData().setErrorMessage(null);
        // Kafka puts the name of the error code into the result of each feature.
        request.featureUpdates()
                .forEach(update -> response.results()
                        .add(new UpdatableFeatureResult()
                                .setFeature(update.feature())
                                .setErrorMessage(ErrorCode.NONE.name())));
        return response;
    }

    private static UpdateFeaturesResponseData refused(ErrorCode error, String message) {
        return new UpdateFeaturesResponseData().setErrorCode(error.code()).setErrorMessage(message);
    }
}
