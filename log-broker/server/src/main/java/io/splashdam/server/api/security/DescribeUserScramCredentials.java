package io.splashdam.server.api.security;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * DescribeUserScramCredentials (key 50), version 0: returns the mechanisms and iterations of users, but no salts or keys (KIP-554).
 *
 * <p>Requires DESCRIBE on the cluster.
 */
record DescribeUserScramCredentials(Supplier<ClusterImage> images)
        implements RequestHandler<DescribeUserScramCredentialsRequestData> {
    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeUserScramCredentialsRequestData request, RequestContext requestContext) {
        var response = new DescribeUserScramCredentialsResponseData();
        Map<String, Integer> counts = new TreeMap<>();
        if (request.users() != null) {
            request.users().forEach(user -> counts.merge(user.name(), 1, Integer::sum));
        }
        Outcome refusal = Refusals.ofCluster(requestContext.permissions(), AclOperation.DESCRIBE);
        if (refusal != null) {
            counts.keySet().forEach(user -> response.results().add(failed(refusal.error(), refusal.message())));
            return Futures.completed(
                    response.setErrorCode(refusal.error().code()).setErrorMessage(refusal.message()));
        }
        var users = images.get().security().users();
        if (counts.isEmpty()) {
            users.keySet().forEach(user -> counts.put(user, 1));
        }
        counts.forEach((user, count) ->
                response.results().add(describe(users.get(user), count).setUser(user)));
        return Futures.completed(response);
    }

    private static DescribeUserScramCredentialsResult describe(
            @Nullable Map<ScramMechanism, ScramCredential> credentials, int count) {
        if (count > 1) {
            return failed(ErrorCode.DUPLICATE_RESOURCE, "The user is listed more than once.");
        }
        if (credentials == null) {
            return failed(ErrorCode.RESOURCE_NOT_FOUND, "There is no such user.");
        }
        var result = new DescribeUserScramCredentialsResult();
        new TreeMap<>(credentials)
                .forEach((mechanism, credential) -> result.credentialInfos()
                        .add(new CredentialInfo()
                                .setMechanism(mechanism.code())
                                .setIterations(credential.iterations())));
        return result;
    }

    private static DescribeUserScramCredentialsResult failed(ErrorCode error, String message) {
        return new DescribeUserScramCredentialsResult()
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
