package io.splashdam.broker.controller;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclFilter;
import io.splashdam.broker.cluster.security.QuotaChange;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.controller.Controller.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Changes users, ACLs and quotas within {@code security.metadata.max.bytes}. Existing ones can always be changed. */
public record LimitedSecurityChanges(Controller controller, MetadataMemory memory) implements SecurityChanges {
    /** Returns a view that makes changes for a client, see {@link Controller#onBehalfOf}. */
    public SecurityChanges onBehalfOf(Caller caller) {
        return new LimitedSecurityChanges(controller.onBehalfOf(caller), memory);
    }

    @Override
    public CompletableFuture<Outcome> setCredential(String user, SaltedPassword password) {
        return memory.changeSecurity(
                image -> image.users().containsKey(user) ? 0 : MetadataSizes.ofUser(user),
                () -> controller.security().setCredential(user, password),
                refusal -> refusal);
    }

    @Override
    public CompletableFuture<Outcome> deleteCredential(String user, ScramMechanism mechanism) {
        return controller.security().deleteCredential(user, mechanism);
    }

    @Override
    public CompletableFuture<List<Outcome>> createAcls(List<Acl> acls) {
        return memory.changeSecurity(
                image -> acls.stream()
                        .filter(acl -> !image.acls().contains(acl))
                        .mapToLong(MetadataSizes::of)
                        .sum(),
                () -> controller.security().createAcls(acls),
                refusal -> Collections.nCopies(acls.size(), refusal));
    }

    @Override
    public CompletableFuture<List<Deletion>> deleteAcls(List<AclFilter> filters) {
        return controller.security().deleteAcls(filters);
    }

    @Override
    public CompletableFuture<Outcome> alterQuotas(QuotaChange change, boolean validateOnly) {
        return memory.changeSecurity(
                image -> change.values().isEmpty() || image.quotas().containsKey(change.entity())
                        ? 0
                        : MetadataSizes.of(change.entity()),
                () -> controller.security().alterQuotas(change, validateOnly),
                refusal -> refusal);
    }
}
