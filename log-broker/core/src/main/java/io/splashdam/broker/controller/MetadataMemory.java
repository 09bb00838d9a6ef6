package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.limit.Budgets;
import io.splashdam.broker.limit.KeyedLedger;
import io.splashdam.broker.limit.Owner;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Limits the metadata that clients add through this broker. It works with any controller, because it counts what the
 * image contains, and reserves room for the changes in progress. Synchronized, because all network threads use it.
 */
public final class MetadataMemory {
    /** Begins the keys of groups. Names of topics contain no spaces. */
    private static final String GROUP = "group ";

    private static final String SECURITY = "ACLs, users and quotas";

    private final Supplier<ClusterImage> images;
    private final KeyedLedger topics;
    private final KeyedLedger security;
    private ClusterImage counted = ClusterImage.empty("", -1);

    /** Creates the limits of a broker. The image is first read when it is needed. */
    public MetadataMemory(Budgets budgets, Supplier<ClusterImage> images) {
        this.images = images;
        this.topics = new KeyedLedger(budgets.topics(), 0);
        this.security = new KeyedLedger(budgets.security(), 0);
    }

    /** Runs a change that adds this many bytes to a topic, or refuses it. The broker's own changes always run. */
    CompletableFuture<Outcome> changeTopic(
            String name, Owner owner, long more, Supplier<CompletableFuture<Outcome>> change) {
        return owner.isNone() ? change.get() : reserve(topics, name, owner, more, change, refusal -> refusal);
    }

    /** Runs a change of the settings of a group, or refuses it. */
    CompletableFuture<Outcome> changeGroup(
            String groupId, Owner owner, List<ConfigChange> changes, Supplier<CompletableFuture<Outcome>> change) {
        long more = MetadataSizes.growthBy(images.get().groupConfigs(groupId), changes);
        return changeTopic(GROUP + groupId, owner, more, change);
    }

    /** Runs a change of ACLs, users or quotas, or refuses it. Only administrators make these, so there are no shares. */
    <R> CompletableFuture<R> changeSecurity(
            ToLongFunction<SecurityImage> more, Supplier<CompletableFuture<R>> change, Function<Outcome, R> refused) {
        return reserve(
                security, SECURITY, Owner.NONE, more.applyAsLong(images.get().security()), change, refused);
    }

    private <R> CompletableFuture<R> reserve(
            KeyedLedger ledger,
            String key,
            Owner owner,
            long more,
            Supplier<CompletableFuture<R>> change,
            Function<Outcome, R> refused) {
        if (more <= 0) {
            return change.get();
        }
        synchronized (this) {
            update();
            ledger.claim(key, owner);
            if (!ledger.admit(key, more)) {
                return CompletableFuture.completedFuture(refused.apply(
                        new Outcome(ErrorCode.POLICY_VIOLATION, ledger.budget().message(), null)));
            }
            ledger.add(key, more);
        }
        return CompletableFuture.completedFuture(change)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> release(ledger, key, more));
    }

    /** Counts the result first, so that a new topic keeps the owner of its reservation. */
    private synchronized void release(KeyedLedger ledger, String key, long reserved) {
        update();
        ledger.add(key, -reserved);
    }

    /** Counts the changes of the image since the last call. Images share their unchanged parts. */
    @SuppressWarnings("ReferenceEquality")
    public synchronized void update() {
        ClusterImage image = images.get();
        if (image == counted) {
            return;
        }
        for (TopicImage topic : image.topics()) {
            count(topic.name(), counted.topic(topic.name()), topic);
        }
        for (TopicImage topic : counted.topics()) {
            if (image.topic(topic.name()) == null) {
                count(topic.name(), topic, null);
            }
        }
        countGroups(image, 1);
        countGroups(counted, -1);
        if (image.security() != counted.security()) {
            security.add(SECURITY, MetadataSizes.of(image.security()) - MetadataSizes.of(counted.security()));
        }
        topics.forgetEmptied();
        counted = image;
    }

    @SuppressWarnings("ReferenceEquality")
    private void count(String name, @Nullable TopicImage before, @Nullable TopicImage after) {
        if (before != after) {
            topics.add(name, MetadataSizes.of(after) - MetadataSizes.of(before));
        }
    }

    private void countGroups(ClusterImage image, int sign) {
        for (String group : image.configuredGroups()) {
            topics.add(GROUP + group, sign * MetadataSizes.of(image.groupConfigs(group)));
        }
    }
}
