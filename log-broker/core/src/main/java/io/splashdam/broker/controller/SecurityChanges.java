package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclFilter;
import io.splashdam.broker.cluster.security.QuotaChange;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.controller.Controller.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Changes users, ACLs and quotas. The caller has validated the arguments. A request completes when this broker has applied it. Thread-safe. */
public interface SecurityChanges {
    /** Holds the result of one filter, with the ACLs that it has deleted. */
    record Deletion(Outcome outcome, List<Acl> acls) {}

    /** Creates or replaces the credential of a user for one mechanism. */
    CompletableFuture<Outcome> setCredential(String user, SaltedPassword password);

    /** Deletes a credential. The error is RESOURCE_NOT_FOUND if there is none. */
    CompletableFuture<Outcome> deleteCredential(String user, ScramMechanism mechanism);

    /** Creates ACLs in one step, and returns an outcome for each. It is not an error if one exists already. */
    CompletableFuture<List<Outcome>> createAcls(List<Acl> acls);

    /** Deletes all matching ACLs in one step, and returns a result for each filter. */
    CompletableFuture<List<Deletion>> deleteAcls(List<AclFilter> filters);

    /** Changes the quotas of an entity. */
    CompletableFuture<Outcome> alterQuotas(QuotaChange change, boolean validateOnly);
}
