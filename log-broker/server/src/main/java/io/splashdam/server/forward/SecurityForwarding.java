package io.splashdam.server.forward;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclFilter;
import io.splashdam.broker.cluster.security.QuotaChange;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.SecurityChanges;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;

/** Changes users, ACLs and quotas through the controller of a cluster. Thread-safe. */
record SecurityForwarding(ControllerClient client, PublishedImage published) implements SecurityChanges {
    private static final short CREDENTIALS_VERSION = 0;
    private static final short ACLS_VERSION = 3;
    private static final short QUOTAS_VERSION = 1;

    @Override
    public CompletableFuture<Outcome> setCredential(String user, SaltedPassword password) {
        var upsertion = new AlterUserScramCredentialsRequestData.ScramCredentialUpsertion()
                .setName(user)
                .setMechanism(password.mechanism().code())
                .setSalt(password.salt())
                .setSaltedPassword(password.hash())
                .setIterations(password.iterations());
        ScramCredential expected = password.toCredential();
        return alter(
                new AlterUserScramCredentialsRequestData().setUpsertions(List.of(upsertion)),
                image -> expected.equals(image.security().credential(user, password.mechanism())));
    }

    @Override
    public CompletableFuture<Outcome> deleteCredential(String user, ScramMechanism mechanism) {
        var deletion = new AlterUserScramCredentialsRequestData.ScramCredentialDeletion()
                .setName(user)
                .setMechanism(mechanism.code());
        return alter(
                new AlterUserScramCredentialsRequestData().setDeletions(List.of(deletion)),
                image -> image.security().credential(user, mechanism) == null);
    }

    private CompletableFuture<Outcome> alter(
            AlterUserScramCredentialsRequestData request, Predicate<ClusterImage> isVisible) {
        return client.call(request, CREDENTIALS_VERSION, AlterUserScramCredentialsResponseData.class, response -> {
            var result = response.results().get(0);
            return published.awaitChange(
                    ControllerClient.outcomeOf(result.errorCode(), result.errorMessage()), false, isVisible);
        });
    }

    @Override
    public CompletableFuture<List<Outcome>> createAcls(List<Acl> acls) {
        var request = new CreateAclsRequestData()
                .setCreations(acls.stream().map(SecurityForwarding::toWire).toList());
        return client.send(request, ACLS_VERSION, ControllerClient.CLIENT_ID)
                .thenCompose(response -> awaitCreated(acls, (CreateAclsResponseData) response))
                .exceptionally(failure -> Collections.nCopies(acls.size(), ControllerClient.outcomeOf(failure)));
    }

    private CompletableFuture<List<Outcome>> awaitCreated(List<Acl> acls, CreateAclsResponseData response) {
        List<Outcome> outcomes = response.results().stream()
                .map(result -> ControllerClient.outcomeOf(result.errorCode(), result.errorMessage()))
                .toList();
        List<Acl> created = IntStream.range(0, acls.size())
                .filter(i -> outcomes.get(i).isDone())
                .mapToObj(acls::get)
                .toList();
        return published
                .await(image -> image.security().acls().containsAll(created))
                .thenApply(image -> outcomes);
    }

    @Override
    public CompletableFuture<List<Deletion>> deleteAcls(List<AclFilter> filters) {
        var request = new DeleteAclsRequestData()
                .setFilters(filters.stream().map(SecurityForwarding::toWire).toList());
        return client.send(request, ACLS_VERSION, ControllerClient.CLIENT_ID)
                .thenCompose(response -> awaitDeleted((DeleteAclsResponseData) response))
                .exceptionally(failure -> Collections.nCopies(
                        filters.size(), new Deletion(ControllerClient.outcomeOf(failure), List.of())));
    }

    private CompletableFuture<List<Deletion>> awaitDeleted(DeleteAclsResponseData response) {
        List<Deletion> deletions = new ArrayList<>();
        List<Acl> deleted = new ArrayList<>();
        for (var result : response.filterResults()) {
            List<Acl> acls = result.matchingAcls().stream()
                    .map(SecurityForwarding::fromWire)
                    .toList();
            deletions.add(new Deletion(ControllerClient.outcomeOf(result.errorCode(), result.errorMessage()), acls));
            deleted.addAll(acls);
        }
        return published
                .await(image -> Collections.disjoint(image.security().acls(), deleted))
                .thenApply(image -> deletions);
    }

    @Override
    public CompletableFuture<Outcome> alterQuotas(QuotaChange change, boolean validateOnly) {
        var request = new AlterClientQuotasRequestData()
                .setEntries(List.of(toWire(change)))
                .setValidateOnly(validateOnly);
        return client.call(request, QUOTAS_VERSION, AlterClientQuotasResponseData.class, response -> {
            var result = response.entries().get(0);
            Outcome outcome = ControllerClient.outcomeOf(result.errorCode(), result.errorMessage());
            return published.awaitChange(outcome, validateOnly, image -> {
                Map<String, Double> quotas = image.security().quotasOf(change.entity());
                return change.applyTo(quotas).equals(quotas);
            });
        });
    }

    private static CreateAclsRequestData.AclCreation toWire(Acl acl) {
        return new CreateAclsRequestData.AclCreation()
                .setResourceType(acl.type().code())
                .setResourceName(acl.name())
                .setResourcePatternType(acl.patternCode())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permissionCode());
    }

    private static DeleteAclsRequestData.DeleteAclsFilter toWire(AclFilter filter) {
        return new DeleteAclsRequestData.DeleteAclsFilter()
                .setResourceTypeFilter(filter.type())
                .setResourceNameFilter(filter.name())
                .setPatternTypeFilter(filter.pattern())
                .setPrincipalFilter(filter.principal())
                .setHostFilter(filter.host())
                .setOperation(filter.operation())
                .setPermissionType(filter.permission());
    }

    private static AlterClientQuotasRequestData.EntryData toWire(QuotaChange change) {
        List<AlterClientQuotasRequestData.EntityData> entity = new ArrayList<>();
        List<AlterClientQuotasRequestData.OpData> operations = new ArrayList<>();
        change.entity()
                .parts()
                .forEach((type, name) -> entity.add(new AlterClientQuotasRequestData.EntityData()
                        .setEntityType(type)
                        .setEntityName(QuotaEntity.toWire(name))));
        change.values()
                .forEach((key, value) -> operations.add(
                        new AlterClientQuotasRequestData.OpData().setKey(key).setValue(value)));
        change.removed()
                .forEach(key -> operations.add(
                        new AlterClientQuotasRequestData.OpData().setKey(key).setRemove(true)));
        return new AlterClientQuotasRequestData.EntryData().setEntity(entity).setOps(operations);
    }

    private static Acl fromWire(DeleteAclsResponseData.DeleteAclsMatchingAcl acl) {
        return Objects.requireNonNull(Acl.of(
                acl.resourceType(),
                acl.resourceName(),
                acl.patternType(),
                acl.principal(),
                acl.host(),
                acl.operation(),
                acl.permissionType()));
    }
}
