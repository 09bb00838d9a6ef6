package io.splashdam.broker.local;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitRequest.PartitionCommit;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads and commits offsets of consumer groups for the in-process client. The groups are the same that Kafka clients
 * use.
 */
public final class CommittedOffsets implements GroupOffsets {
    private static final Executor RETRY_EXECUTOR =
            CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS, Thread::startVirtualThread);

    private final GroupCoordinator groups;
    private final Supplier<ClusterImage> image;

    public CommittedOffsets(GroupCoordinator groups, Supplier<ClusterImage> image) {
        this.groups = groups;
        this.image = image;
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Committed>> committedWithMetadata(String group) {
        return retryWhileLoading(
                        () -> groups.fetchOffsets(FetchOffsetsRequest.of(group, null)), FetchOffsetsResponse::error)
                .thenApply(response -> offsetsOf(group, response));
    }

    /** Repeats the request while the group coordinator is still loading, which it does after the broker's start. */
    private static <R> CompletableFuture<R> retryWhileLoading(
            Supplier<CompletionStage<R>> request, Function<R, ErrorCode> error) {
        return request.get()
                .thenCompose(response -> error.apply(response) == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
                        ? CompletableFuture.supplyAsync(() -> retryWhileLoading(request, error), RETRY_EXECUTOR)
                                .thenCompose(again -> again)
                        : CompletableFuture.completedFuture(response))
                .toCompletableFuture();
    }

    private Map<TopicPartition, Committed> offsetsOf(String group, FetchOffsetsResponse response) {

        if (!response.error().isNone()) {
            throw new LocalException(response.error(), "The offsets of group '" + group + "' could not be read.");
        }
        Map<TopicPartition, Committed> offsets = new HashMap<>();
        response.offsets().forEach(each -> {
            if (each.offset() >= 0) {
                offsets.put(
                        new TopicPartition(each.topic(), each.partition()),
                        new Committed(each.offset(), each.metadata()));
            }
        });
        return offsets;
    }

    @Override
    public CompletableFuture<Void> commitWithMetadata(String group, Map<TopicPartition, Committed> offsets) {
        List<PartitionCommit> commits = new ArrayList<>(offsets.size());
        offsets.forEach((partition, next) -> commits.add(new PartitionCommit(
                partition.topic(),
                topic(partition.topic()).id(),
                partition.partition(),
                next.offset(),
                -1,
                next.metadata())));
        CommitRequest request = new CommitRequest(group, -1, "", null, CommitRequest.BROKER_RETENTION, commits);
        return retryWhileLoading(() -> groups.commitOffsets(request), CommittedOffsets::firstError)
                .thenAccept(response -> throwFirstError(group, response));
    }

    @Override
    public CompletableFuture<List<String>> groups(Predicate<String> isWanted) {
        Set<String> ids = new TreeSet<>();
        Function<List<ListedGroup>, ErrorCode> add = page -> {
            page.stream().map(ListedGroup::groupId).filter(isWanted).forEach(ids::add);
            return ErrorCode.NONE;
        };
        return retryWhileLoading(() -> groups.admin().listGroups(Set.of(), Set.of(), add), error -> error)
                .thenApply(error -> List.copyOf(ids));
    }

    @Override
    public Runnable showMember(String group) {
        return groups.admin().showEmbeddedMember(group);
    }

    private TopicImage topic(String name) {
        TopicImage topic = image.get().topic(name);
        if (topic == null) {
            throw new LocalException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "Cannot commit an offset of topic '" + name + "', because the topic does not exist.");
        }
        return topic;
    }

    private static ErrorCode firstError(CommitResponse response) {
        return response.errors().isEmpty() ? ErrorCode.NONE : response.errors().get(0);
    }

    private void throwFirstError(String group, CommitResponse response) {
        for (ErrorCode error : response.errors()) {

            if (!error.isNone()) {
                throw new LocalException(error, "An offset of group '" + group + "' could not be committed.");
            }
        }
    }
}
