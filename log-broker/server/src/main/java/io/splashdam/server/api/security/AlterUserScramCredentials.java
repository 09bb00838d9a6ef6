package io.splashdam.server.api.security;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.LimitedSecurityChanges;
import io.splashdam.broker.controller.SecurityChanges;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.server.api.request.AuditEvents;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * AlterUserScramCredentials (key 51), version 0: sets and deletes passwords (KIP-554). As in Kafka, a request may change only one
 * credential of each user.
 *
 * <p>Requires ALTER on the cluster.
 */
record AlterUserScramCredentials(LimitedSecurityChanges users)
        implements RequestHandler<AlterUserScramCredentialsRequestData> {
    private static final int MIN_ITERATIONS = 4_096;
    private static final int MAX_ITERATIONS = 16_384;
    private static final int MAX_SALT_BYTES = 1_024;

    /** A deletion has no upsertion. */
    private record Change(
            String user, byte mechanism, @Nullable ScramCredentialUpsertion upsertion) {}

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            AlterUserScramCredentialsRequestData request, RequestContext requestContext) {
        Outcome refusal = Refusals.ofCluster(requestContext.permissions(), AclOperation.ALTER);
        List<Change> all = new ArrayList<>();
        request.deletions().forEach(each -> all.add(new Change(each.name(), each.mechanism(), null)));
        request.upsertions().forEach(each -> all.add(new Change(each.name(), each.mechanism(), each)));
        List<CompletionStage<AlterUserScramCredentialsResult>> parts = new ArrayList<>();
        all.stream().collect(Collectors.groupingBy(Change::user)).forEach((user, changes) -> {
            CompletionStage<Outcome> change =
                    refusal == null ? alter(changes, requestContext.permissions()) : Futures.completed(refusal);
            parts.add(change.thenApply(outcome -> new AlterUserScramCredentialsResult()
                    .setUser(user)
                    .setErrorCode(outcome.error().code())
                    .setErrorMessage(outcome.isDone() ? null : outcome.message())));
        });
        return Futures.combine(parts, results -> new AlterUserScramCredentialsResponseData().setResults(results));
    }

    private CompletionStage<Outcome> alter(List<Change> changes, Permissions permissions) {
        Change change = changes.get(0);
        ScramMechanism mechanism = ScramMechanism.of(change.mechanism());
        if (change.user().isEmpty()) {
            return refused(ErrorCode.UNACCEPTABLE_CREDENTIAL, "The user name is empty.");
        }
        if (mechanism == null) {
            return refused(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Use SCRAM-SHA-256 or SCRAM-SHA-512.");
        }
        if (changes.size() > 1) {
            return refused(
                    ErrorCode.DUPLICATE_RESOURCE,
                    "The user is listed more than once. Send one request for each mechanism.");
        }
        ScramCredentialUpsertion upsertion = change.upsertion();
        SecurityChanges security = users.onBehalfOf(permissions.caller());
        EventLine event = EventLine.of(upsertion == null ? "password.deleted" : "password.set")
                .with("user", change.user())
                .with("mechanism", mechanism.saslName());
        CompletionStage<Outcome> result = upsertion == null
                ? security.deleteCredential(change.user(), mechanism)
                : set(security, mechanism, upsertion);
        return result.thenApply(outcome -> AuditEvents.record(permissions, event, false, outcome));
    }

    private static CompletionStage<Outcome> set(
            SecurityChanges security, ScramMechanism mechanism, ScramCredentialUpsertion given) {
        if (given.iterations() < MIN_ITERATIONS || given.iterations() > MAX_ITERATIONS) {
            return refused(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL,
                    "iterations=" + given.iterations() + ": expected " + MIN_ITERATIONS + " to " + MAX_ITERATIONS
                            + ".");
        }
        if (given.saltedPassword().length != mechanism.hashBytes()
                || given.salt().length == 0
                || given.salt().length > MAX_SALT_BYTES) {
            return refused(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL,
                    "Expected a salted password of " + mechanism.hashBytes() + " bytes, and a salt of 1 to "
                            + MAX_SALT_BYTES + " bytes.");
        }
        return security.setCredential(
                given.name(), new SaltedPassword(mechanism, given.salt(), given.saltedPassword(), given.iterations()));
    }

    private static CompletionStage<Outcome> refused(ErrorCode error, String message) {
        return Futures.completed(new Outcome(error, message, null));
    }
}
