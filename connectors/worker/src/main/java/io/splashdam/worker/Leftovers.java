package io.splashdam.worker;

import io.splashdam.pipeline.internal.plugin.PluginErrors;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ClassicGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupResponse;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the sessions and transactions of a process that was killed, and never those of a living one. This only saves time:
 * if it fails, they end with their timeouts. Owned by one thread.
 */
final class Leftovers implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Leftovers.class);
    private static final int TIMEOUT_MS = 10_000;
    private static final long CHECK_MS = 200;

    private final Map<String, Object> settings;
    private final Admin admin;

    Leftovers(Map<String, ?> client) {
        settings = new HashMap<>(client);
        settings.remove("client.id");
        settings.putAll(Map.of("request.timeout.ms", TIMEOUT_MS / 4, "default.api.timeout.ms", TIMEOUT_MS));
        admin = Admin.create(settings);
    }

    /** @param isLocal true if other machines cannot reach the worker's REST API */
    void ofWorker(DistributedConfig config, boolean isLocal) throws InterruptedException {
        String group = config.groupId();
        try {
            ClassicGroupDescription workers = workers(group);
            if (workers != null) {
                remove(group, workers.coordinator(), workers.members(), config.getString("client.id"));
                if (isLocal && workers.members().stream().anyMatch(member -> !isOnThisMachine(member))) {
                    log.warn(
                            "Group {} has workers on other machines, which cannot reach this one; give --connect an address that they can reach",
                            group);
                }
            }
            endTransactions(
                    group, List.of(config.getString(DistributedConfig.CONFIG_TOPIC_CONFIG), config.offsetsTopic()));
        } catch (ExecutionException | IOException | KafkaException e) {
            report(group, e);
        }
    }

    void ofSinkTask(String group, String clientId) {
        try {
            ConsumerGroupDescription found =
                    only(admin.describeConsumerGroups(List.of(group)).all());
            if (found != null) {
                remove(group, found.coordinator(), found.members(), clientId);
            }
        } catch (ExecutionException | IOException | KafkaException e) {
            report(group, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void report(String group, Exception e) {
        log.info("Group {} may have to wait for the timeouts of an earlier process: {}", group, PluginErrors.of(e));
    }

    private static boolean isOnThisMachine(MemberDescription member) {
        try {
            InetAddress address = InetAddress.getByName(member.host().replaceFirst(".*/", ""));
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * A worker cannot read its topics while a transaction on them is open. If other workers are alive, they end it: it is
     * theirs, or they take over its task. Otherwise its producer is dead.
     */
    private void endTransactions(String group, List<String> topics) throws ExecutionException, InterruptedException {
        Set<Transaction> open = transactionsOn(topics);
        while (!open.isEmpty()) {
            var ofProducers = new ListTransactionsOptions()
                    .filterProducerIds(
                            open.stream().map(Transaction::producerId).toList());
            List<String> ids = admin.listTransactions(ofProducers).all().get().stream()
                    .map(TransactionListing::transactionalId)
                    .toList();
            ClassicGroupDescription workers = workers(group);
            if (workers == null || workers.members().isEmpty()) {
                admin.fenceProducers(ids).all().get();
                log.info("Aborted the transactions {} of an earlier process", ids);
                return;
            }
            Thread.sleep(CHECK_MS);
            open.retainAll(transactionsOn(topics));
        }
    }

    private record Transaction(long producerId, long firstOffset) {}

    private Set<Transaction> transactionsOn(List<String> topics) throws ExecutionException, InterruptedException {
        List<String> existing = admin.listTopics().names().get().stream()
                .filter(topics::contains)
                .toList();
        Set<Transaction> open = new HashSet<>();
        for (var partition : admin.describeProducers(SinkLags.partitionsOf(existing, admin))
                .all()
                .get()
                .values()) {
            partition
                    .activeProducers()
                    .forEach(producer -> producer.currentTransactionStartOffset()
                            .ifPresent(offset -> open.add(new Transaction(producer.producerId(), offset))));
        }
        return open;
    }

    private @Nullable ClassicGroupDescription workers(String group) throws ExecutionException, InterruptedException {
        return only(admin.describeClassicGroups(List.of(group)).all());
    }

    /** Returns null if the group does not exist. */
    private static <T> @Nullable T only(Future<Map<String, T>> groups) throws ExecutionException, InterruptedException {
        try {
            return groups.get().values().iterator().next();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof GroupIdNotFoundException) {
                return null;
            }
            throw e;
        }
    }

    /** Sends LeaveGroup itself, because the admin client can only remove all members, or static ones. */
    private void remove(String group, Node coordinator, Collection<MemberDescription> members, String clientId)
            throws IOException {
        List<MemberIdentity> dead = members.stream()
                .filter(member -> member.clientId().equals(clientId)
                        && member.groupInstanceId().isEmpty())
                .map(member ->
                        new MemberIdentity().setMemberId(member.consumerId()).setReason("its successor has started"))
                .toList();
        if (dead.isEmpty()) {
            return;
        }
        try (var metrics = new Metrics();
                NetworkClient client = ClientUtils.createNetworkClient(
                        new AdminClientConfig(settings),
                        clientId,
                        metrics,
                        "leave",
                        new LogContext(),
                        new ApiVersions(),
                        Time.SYSTEM,
                        1,
                        TIMEOUT_MS,
                        null,
                        new ManualMetadataUpdater(List.of(coordinator)),
                        new DefaultHostResolver(),
                        null,
                        null)) {
            if (!NetworkClientUtils.awaitReady(client, coordinator, Time.SYSTEM, TIMEOUT_MS)) {
                throw new IOException("no connection to " + coordinator);
            }
            var request = client.newClientRequest(
                    coordinator.idString(),
                    new LeaveGroupRequest.Builder(group, dead),
                    Time.SYSTEM.milliseconds(),
                    true);
            ((LeaveGroupResponse) NetworkClientUtils.sendAndReceive(client, request, Time.SYSTEM)
                            .responseBody())
                    .topLevelError()
                    .maybeThrow();
            log.info("Removed the earlier member {} from group {}", clientId, group);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
