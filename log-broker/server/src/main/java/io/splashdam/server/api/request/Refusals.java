package io.splashdam.server.api.request;

import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.controller.Controller.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The authorization errors that several APIs share. Messages name the missing permission, but never a resource. */
public final class Refusals {
    private Refusals() {}

    public static String message(AclOperation operation, String resource) {
        return "Not authorized: this requires " + operation + " on the " + resource + ".";
    }

    /** Returns the refusal of an operation on the cluster, or null if it is allowed. */
    public static @Nullable Outcome ofCluster(Permissions permissions, AclOperation operation) {
        return permissions.authorizeCluster(operation)
                ? null
                : new Outcome(ErrorCode.CLUSTER_AUTHORIZATION_FAILED, message(operation, "cluster"), null);
    }

    /** Returns the refusal of a request about ACLs, or null if it is allowed. */
    public static @Nullable Outcome ofAcls(Authorizer authorizer, Permissions permissions, AclOperation operation) {
        return authorizer.isEnabled()
                ? ofCluster(permissions, operation)
                : new Outcome(
                        ErrorCode.SECURITY_DISABLED,
                        "ACLs are not enabled. Run splashdam secure, or set authorizer.class.name="
                                + AuthorizerConfig.STANDARD + ".",
                        null);
    }

    /**
     * Returns NONE if an operation on a topic is allowed. For a name, the result does not reveal whether the topic exists.
     *
     * @param name null if the request has the topic's id
     */
    public static ErrorCode ofTopic(
            Permissions permissions, AclOperation operation, @Nullable String name, @Nullable TopicImage found) {
        String resolved = found == null ? name : found.name();
        if (resolved == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        return permissions.authorizeTopic(operation, resolved) ? ErrorCode.NONE : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /** Returns NONE if a producer may commit the offsets of a group in its transaction. */
    public static ErrorCode ofTransactionalOffsets(Permissions permissions, String transactionalId, String groupId) {
        if (!permissions.authorizeTransaction(AclOperation.WRITE, transactionalId)) {
            return ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return permissions.authorizeGroup(AclOperation.READ, groupId)
                ? ErrorCode.NONE
                : ErrorCode.GROUP_AUTHORIZATION_FAILED;
    }

    /** Divides groups into the allowed ones and the refused ones. Repetitions are left out: they would multiply the response. */
    public static Groups ofGroups(Permissions permissions, AclOperation operation, Collection<String> ids) {
        Groups groups = new Groups(new ArrayList<>(), new ArrayList<>());
        new LinkedHashSet<>(ids)
                .forEach(id ->
                        (permissions.authorizeGroup(operation, id) ? groups.allowed() : groups.refused()).add(id));
        return groups;
    }

    public record Groups(List<String> allowed, List<String> refused) {}
}
