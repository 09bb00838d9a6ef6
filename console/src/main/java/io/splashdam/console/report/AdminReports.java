package io.splashdam.console.report;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.coordinator.group.ListedGroup;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeReport.Group;
import io.splashdam.console.report.NodeReport.OpenTransaction;
import io.splashdam.console.report.NodeReport.Position;
import io.splashdam.console.report.NodeReport.Replica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Creates the report of a node without a console, such as a broker of Apache Kafka, with Kafka's admin client. It lacks
 * problems, producers and applications, and its rates include transaction markers. Thread-safe.
 */
public final class AdminReports implements AutoCloseable {
    private static final int TIMEOUT_MS = 4_000;

    private final Broker broker;

    /** Has one thread for each such node, because {@link Reports} waits for a report before it asks for the next. */
    private final ExecutorService threads = Executors.newCachedThreadPool(NodeCalls::newThread);

    private @Nullable Admin admin;

    /** Does not connect before a report is needed. */
    public AdminReports(Broker broker) {
        this.broker = broker;
    }

    /** Connects an admin client with the permissions of this node. */
    public static Admin connect(LocalClient client) {
        Map<String, Object> settings = new HashMap<>(client.clientSettings());
        settings.put("bootstrap.servers", client.bootstrapServers());
        settings.put("request.timeout.ms", TIMEOUT_MS / 2);
        settings.put("default.api.timeout.ms", TIMEOUT_MS);
        return Admin.create(settings);
    }

    private synchronized Admin admin() {
        if (threads.isShutdown()) {
            throw Refusal.unavailable("This node is stopping.");
        }
        if (admin == null) {
            admin = connect(broker.client());
        }
        return admin;
    }

    CompletableFuture<NodeReport> start(int node) {
        return CompletableFuture.supplyAsync(() -> create(node), threads);
    }

    private NodeReport create(int node) {
        Room room = new Room(broker.image());
        List<OpenTransaction> transactions = transactions(node);
        transactions.removeIf(each -> !room.take(each.id(), each.partitions().size()));
        int omittedTransactions = room.omitted();
        List<Group> groups = groups(node);
        groups.removeIf(each -> !room.take(each.id(), each.offsets().size()));
        Collection<LogDirDescription> directories = await(
                        node, admin().describeLogDirs(List.of(node)).allDescriptions())
                .getOrDefault(node, Map.of())
                .values();
        DiskSpace fullest = directories.stream()
                .map(each -> new DiskSpace(
                        each.totalBytes().orElse(-1), each.usableBytes().orElse(-1)))
                .min(Comparator.comparingLong(DiskSpace::usableBytes))
                .orElse(DiskSpace.UNKNOWN);
        List<Replica> replicas = replicas(node, directories);
        return new NodeReport(
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                List.of(),
                false,
                fullest,
                List.of(),
                replicas,
                groups,
                transactions,
                List.of(),
                List.of(),
                List.of(),
                room.omitted(),
                room.omitted() - omittedTransactions);
    }

    private List<Replica> replicas(int node, Collection<LogDirDescription> directories) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        directories.forEach(each -> each.replicaInfos().forEach((id, info) -> sizes.merge(id, info.size(), Math::max)));
        Set<TopicPartition> led = sizes.keySet().stream()
                .filter(id -> leads(node, id.topic(), id.partition()))
                .collect(Collectors.toSet());
        ToLongFunction<TopicPartition> start =
                offsets(node, led, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
        ToLongFunction<TopicPartition> stable = offsets(node, led, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
        ToLongFunction<TopicPartition> latest =
                offsets(node, led, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
        List<Replica> replicas = new ArrayList<>();
        sizes.forEach((id, bytes) -> {
            long end = latest.applyAsLong(id);
            replicas.add(new Replica(
                    id.topic(),
                    id.partition(),
                    led.contains(id),
                    start.applyAsLong(id),
                    stable.applyAsLong(id),
                    end,
                    end,
                    end,
                    bytes,
                    ""));
        });
        return replicas;
    }

    /** The offsets of followers are -1. */
    private ToLongFunction<TopicPartition> offsets(
            int node, Set<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        var found = await(
                node,
                admin().listOffsets(
                                partitions.stream().collect(Collectors.toMap(id -> id, id -> spec)),
                                new ListOffsetsOptions(isolation))
                        .all());
        return id ->
                Optional.ofNullable(found.get(id)).map(each -> each.offset()).orElse(-1L);
    }

    private List<Group> groups(int node) {
        var options = new ListGroupsOptions();
        // If groups are swapped out here, the other nodes have as many. Their names alone may not fit into the heap.
        if (broker.groups().admin().swappedGroups() > 0) {
            options.inGroupStates(EnumSet.complementOf(EnumSet.of(GroupState.EMPTY)));
        }
        List<GroupListing> own = await(node, admin().listGroups(options).valid()).stream()
                .filter(each ->
                        leads(node, ClusterImage.OFFSETS_TOPIC, broker.groups().partitionFor(each.groupId())))
                .toList();
        var offsets = admin().listConsumerGroupOffsets(own.stream()
                .filter(each -> !isShareGroup(each))
                .collect(Collectors.toMap(GroupListing::groupId, each -> new ListConsumerGroupOffsetsSpec())));
        List<Group> groups = new ArrayList<>();
        for (GroupListing group : own) {
            if (isShareGroup(group)) {
                groups.add(shareGroup(node, group));
                continue;
            }
            List<Position> positions =
                    await(node, offsets.partitionsToOffsetAndMetadata(group.groupId())).entrySet().stream()
                            .filter(each -> each.getValue() != null)
                            .map(each -> new Position(
                                    each.getKey().topic(),
                                    each.getKey().partition(),
                                    each.getValue().offset()))
                            .toList();
            groups.add(Group.ofCommits(
                    group.groupId(),
                    group.type()
                            .map(type -> type.name().toLowerCase(Locale.ROOT))
                            .orElse("classic"),
                    group.groupState().map(Object::toString).orElse("Unknown"),
                    positions,
                    broker.image()));
        }
        return groups;
    }

    private static boolean isShareGroup(GroupListing group) {
        return group.protocol().equals(ListedGroup.SHARE);
    }

    /** Kafka's admin client does not return the number of exhausted records. */
    private Group shareGroup(int node, GroupListing group) {
        var listed = admin().listShareGroupOffsets(Map.of(group.groupId(), new ListShareGroupOffsetsSpec()));
        List<Position> offsets = new ArrayList<>();
        List<NodeReport.Deliveries> deliveries = new ArrayList<>();
        await(node, listed.partitionsToOffsetInfo(group.groupId())).forEach((partition, position) -> {
            if (position != null) {
                offsets.add(new Position(partition.topic(), partition.partition(), position.startOffset()));
                deliveries.add(new NodeReport.Deliveries(position.lag().orElse(-1L), 0));
            }
        });
        return new Group(
                group.groupId(),
                ListedGroup.SHARE,
                group.groupState().map(Object::toString).orElse("Unknown"),
                offsets,
                deliveries);
    }

    private List<OpenTransaction> transactions(int node) {
        var open = new ListTransactionsOptions()
                .filterStates(Set.of(
                        TransactionState.ONGOING, TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT));
        var listed = await(node, admin().listTransactions(open).byBrokerId())
                .getOrDefault(node, KafkaFuture.completedFuture(List.of()));
        List<OpenTransaction> transactions = new ArrayList<>();
        await(
                        node,
                        admin().describeTransactions(await(node, listed).stream()
                                        .map(TransactionListing::transactionalId)
                                        .toList())
                                .all())
                .forEach((id, each) -> {
                    var partitions = each.topicPartitions().stream()
                            .map(at -> new io.splashdam.broker.cluster.TopicPartition(at.topic(), at.partition()))
                            .toList();
                    if (!partitions.isEmpty()) {
                        transactions.add(new OpenTransaction(
                                id,
                                node,
                                each.producerId(),
                                (short) each.producerEpoch(),
                                each.state().toString(),
                                each.transactionStartTimeMs().orElse(-1),
                                (int) each.transactionTimeoutMs(),
                                partitions));
                    }
                });
        return transactions;
    }

    private boolean leads(int node, String name, int partition) {
        ClusterImage image = broker.image();
        return Optional.ofNullable(image.topic(name))
                .map(topic -> image.partition(topic, partition))
                .filter(state -> state.leader() == node)
                .isPresent();
    }

    private static <T> T await(int node, KafkaFuture<T> future) {
        return Waiting.resultOf(future.toCompletionStage(), "A request to node " + node);
    }

    @Override
    public synchronized void close() {
        threads.shutdown();
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
