package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclFilter;
import io.splashdam.broker.cluster.security.QuotaChange;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.MetadataShard.MetadataDecision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Changes the users, ACLs and quotas of a single node. The decisions run on the controller's thread. */
record LocalSecurityChanges(LocalController controller) implements SecurityChanges {
    /** Limits the size of a response. An ACL counts once for each filter that it matches. */
    private static final int MAX_DELETED_ACLS = 10_000;

    @Override
    public CompletableFuture<Outcome> setCredential(String user, SaltedPassword password) {
        return controller.changeSecurity(false, image -> {
            var credentials = new HashMap<>(image.users().getOrDefault(user, Map.of()));
            credentials.put(password.mechanism(), password.toCredential());
            return MetadataDecision.append(new SecurityCommand.UserSet(user, credentials));
        });
    }

    @Override
    public CompletableFuture<Outcome> deleteCredential(String user, ScramMechanism mechanism) {
        return controller.changeSecurity(false, image -> {
            var credentials = new HashMap<>(image.users().getOrDefault(user, Map.of()));
            return credentials.remove(mechanism) == null
                    ? MetadataDecision.refuse(
                            ErrorCode.RESOURCE_NOT_FOUND, "The user has no " + mechanism.saslName() + " credential.")
                    : MetadataDecision.append(new SecurityCommand.UserSet(user, credentials));
        });
    }

    @Override
    public CompletableFuture<List<Outcome>> createAcls(List<Acl> acls) {
        return controller
                .changeSecurity(
                        acls.isEmpty(), image -> MetadataDecision.append(new SecurityCommand.AclsChanged(true, acls)))
                .thenApply(outcome -> Collections.nCopies(acls.size(), outcome));
    }

    @Override
    public CompletableFuture<List<Deletion>> deleteAcls(List<AclFilter> filters) {
        List<List<Acl>> matches = new ArrayList<>();
        return controller
                .changeSecurity(filters.isEmpty(), image -> delete(image, filters, matches))
                .thenApply(outcome -> outcome.isDone()
                        ? matches.stream()
                                .map(acls -> new Deletion(outcome, acls))
                                .toList()
                        : Collections.nCopies(filters.size(), new Deletion(outcome, List.of())));
    }

    private static MetadataDecision delete(SecurityImage image, List<AclFilter> filters, List<List<Acl>> matches) {
        List<Acl> deleted = new ArrayList<>();
        for (AclFilter filter : filters) {
            List<Acl> matching = image.acls().stream().filter(filter::matches).toList();
            matches.add(matching);
            deleted.addAll(matching);
            if (deleted.size() > MAX_DELETED_ACLS) {
                return MetadataDecision.refuse(
                        ErrorCode.INVALID_REQUEST,
                        "More than " + MAX_DELETED_ACLS + " ACLs match. Delete them in several steps.");
            }
        }
        return MetadataDecision.append(new SecurityCommand.AclsChanged(false, deleted));
    }

    @Override
    public CompletableFuture<Outcome> alterQuotas(QuotaChange change, boolean validateOnly) {
        return controller.changeSecurity(
                validateOnly,
                image -> MetadataDecision.append(new SecurityCommand.QuotasSet(
                        change.entity(), change.applyTo(image.quotasOf(change.entity())))));
    }
}
