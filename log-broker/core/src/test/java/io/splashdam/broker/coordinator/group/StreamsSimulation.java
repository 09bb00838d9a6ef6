package io.splashdam.broker.coordinator.group;

import static io.splashdam.broker.coordinator.group.StreamsCoordinators.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.group.streams.EndpointPartitions;
import io.splashdam.broker.coordinator.group.streams.GroupTask;
import io.splashdam.broker.coordinator.group.streams.GroupTopology;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.CopartitionGroup;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import io.splashdam.broker.coordinator.group.streams.StreamsGroup;
import io.splashdam.broker.coordinator.group.streams.StreamsGroupState;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatRequest;
import io.splashdam.broker.coordinator.group.streams.StreamsHeartbeatResponse;
import io.splashdam.broker.coordinator.group.streams.Tasks;
import io.splashdam.broker.coordinator.group.streams.UserEndpoint;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the stream threads of an application with a random topology. They join, leave, crash, lose responses and revoke
 * tasks late. No task may ever be open twice in a process or active on two members, and the group must come to rest with a
 * balanced assignment. {@link StreamsCoordinators} compares each step with Kafka.
 */
final class StreamsSimulation {
    private static final int MAX_ROUNDS_TO_REST = 12;

    private final Map<String, Integer> seen;

    private final Random random;
    private final StreamsCoordinators coordinators;
    private final List<Client> clients = new ArrayList<>();
    private final List<Subtopology> subtopologies = new ArrayList<>();
    private final int standbyReplicas;
    private final boolean hasInitialDelay;

    /** Kafka 4.4 fails to answer members with endpoints while topics are missing, so their topics do not change. */
    private final boolean hasEndpoints;

    /** Unlike in Kafka, a shutdown ends when all static members are away. Only groups without them are shut down. */
    private final boolean hasStaticMembers;

    private int names;

    StreamsSimulation(long seed, Map<String, Integer> seen) {
        this.seen = seen;
        random = new Random(new SplittableRandom(seed).nextLong());
        standbyReplicas = random.nextInt(3);
        hasInitialDelay = random.nextInt(4) == 0;
        hasEndpoints = random.nextBoolean();
        hasStaticMembers = random.nextInt(4) > 0;
        coordinators = new StreamsCoordinators(Map.of(
                "group.streams.num.standby.replicas", String.valueOf(standbyReplicas),
                "group.streams.initial.rebalance.delay.ms", hasInitialDelay ? "3000" : "0",
                "group.streams.assignment.interval.ms", !hasInitialDelay && random.nextInt(3) == 0 ? "1000" : "0",
                "group.streams.rack.aware.assignment.tags", random.nextInt(3) == 0 ? "zone" : "",
                "group.streams.max.size", "6"));
        int count = 1 + random.nextInt(4);
        for (int i = 0; i < count; i++) {
            subtopologies.add(subtopology(i, count));
        }
        for (int i = 0; i < 7; i++) {
            clients.add(new Client(i, random.nextInt(4)));
        }
    }

    /** The subtopologies form a chain. Each one has a source topic, or reads from the one before, or joins both. */
    private Subtopology subtopology(int number, int count) {
        List<String> sources = number == 0 || random.nextBoolean() ? List.of("in" + number) : List.of();
        if (hasEndpoints || random.nextInt(6) > 0) {
            sources.forEach(name -> coordinators.createTopic(name, 1 + random.nextInt(6)));
        }
        boolean isJoin = number > 0 && !sources.isEmpty() && random.nextBoolean();
        int fixed = isJoin && hasEndpoints || random.nextInt(4) > 0 ? 0 : 1 + random.nextInt(4);
        var changelog =
                new InternalTopic("log" + number, 0, (short) random.nextInt(2), Map.of("cleanup.policy", "compact"));
        return new Subtopology(
                String.valueOf(number),
                sources,
                List.of(),
                random.nextInt(3) > 0 ? List.of(changelog) : List.of(),
                number + 1 < count ? List.of("via" + (number + 1)) : List.of(),
                number > 0 ? List.of(new InternalTopic("via" + number, fixed, (short) 0, Map.of())) : List.of(),
                isJoin ? List.of(new CopartitionGroup(List.of((short) 0), List.of(), List.of((short) 0))) : List.of());
    }

    void run(int steps) {
        clients.get(0).beat(false);
        for (int i = 1; i <= steps; i++) {
            step(clients.get(random.nextInt(clients.size())));
            checkOwners();
            if (i % 100 == 0) {
                comeToRest();
            }
        }
        coordinators.checkLogAndDelete();
    }

    private void step(Client client) {
        int dice = random.nextInt(200);
        if (dice < 110) {
            client.beat(random.nextInt(12) == 0);
        } else if (dice < 150) {
            client.revoke();
        } else if (dice < 160) {
            client.leave();
        } else if (dice < 162) {
            client.restart();
        } else if (dice < 178) {
            client.commit();
        } else if (dice < 195) {
            coordinators.advance(random.nextInt(12) == 0 ? random.nextInt(50_000) : random.nextInt(3_000));
        } else if (dice < 197) {
            coordinators.exchangeLogs(random.nextBoolean());
        } else if (dice < 199) {
            client.joinWithOtherTopology();
        } else if (!hasEndpoints) {
            String name = "in" + random.nextInt(subtopologies.size());
            TopicImage topic = coordinators.image().topic(name);
            coordinators.createTopic(name, topic == null ? 3 : topic.partitions() + random.nextInt(2));
        }
    }

    private List<Client> members() {
        StreamsGroup group = coordinators.group();
        return clients.stream()
                .filter(client -> client.epoch > 0 && group.member(client.memberId) != null)
                .toList();
    }

    private void checkOwners() {
        List<Object> claims = new ArrayList<>();
        for (Client client : members()) {
            claims.addAll(client.owned.active());
            Set<GroupTask> open = new HashSet<>(client.owned.active());
            open.addAll(client.owned.standby());
            open.forEach(task -> claims.add(task + " in process " + client.process));
        }
        assertThat(claims).doesNotHaveDuplicates();
    }

    private void comeToRest() {
        List<Client> running = members();
        for (int round = 0; round < MAX_ROUNDS_TO_REST + 5; round++) {
            // In the first five rounds, the sessions of crashed members expire.
            coordinators.advance(round < 5 ? 9_500 : 1_000);
            for (Client client : running) {
                client.beat(false);
                client.revoke();
                client.beat(false);
                checkOwners();
            }
        }
        StreamsGroupState state = coordinators.group().state();
        assertThat(state).isIn(StreamsGroupState.STABLE, StreamsGroupState.EMPTY, StreamsGroupState.NOT_READY);
        count("at rest " + state);
        if (state == StreamsGroupState.STABLE) {
            checkBalance(members());
        }
    }

    private void checkBalance(List<Client> members) {
        var active = members.stream()
                .mapToInt(client -> client.owned.active().size())
                .summaryStatistics();
        assertThat(active.getMax() - active.getMin()).isLessThanOrEqualTo(1);
        assertThat(active.getSum()).isEqualTo(tasks(subtopology -> true));
        long processes =
                members.stream().map(client -> client.process).distinct().count();
        assertThat(members.stream()
                        .mapToLong(client -> client.owned.standby().size())
                        .sum())
                .isEqualTo(Math.min(standbyReplicas, processes - 1)
                        * tasks(each -> !each.changelogs().isEmpty()));
    }

    private long tasks(Predicate<Subtopology> isCounted) {
        return subtopologies.stream()
                .filter(isCounted)
                .mapToLong(each -> each.inputTopics().stream()
                        .mapToInt(name -> coordinators.image().topic(name).partitions())
                        .max()
                        .orElseThrow())
                .sum();
    }

    private void count(Object event) {
        seen.merge(event.toString(), 1, Integer::sum);
    }

    /** A stream thread. It starts new tasks at once, and stops revoked ones in {@link #revoke}. */
    private final class Client {
        final int process;
        final @Nullable String instanceId;
        String memberId;
        int epoch;
        int endpointEpoch;
        List<EndpointPartitions> endpoints = List.of();
        Tasks assigned;
        Tasks owned;

        @Nullable
        Tasks reported;

        Client(int number, int process) {
            this.process = process;
            this.instanceId = hasStaticMembers && number >= 4 ? "instance" + number : null;
            restart();
        }

        void restart() {
            memberId = "m" + names++;
            loseTasks();
        }

        private void loseTasks() {
            epoch = 0;
            assigned = Tasks.NONE;
            revoke();
        }

        void revoke() {
            owned = Tasks.mutable();
            owned.active().addAll(assigned.active());
            owned.standby().addAll(assigned.standby());
        }

        void beat(boolean isResponseLost) {
            StreamsHeartbeatResponse response = send(epoch, epoch == 0 ? new GroupTopology(1, subtopologies) : null);
            reported = isResponseLost
                    ? null
                    : new Tasks(new TreeSet<>(owned.active()), new TreeSet<>(owned.standby()), new TreeSet<>());
            if (isResponseLost) {
                return;
            }
            if (!response.error().isNone()) {
                loseTasks();
                return;
            }
            epoch = response.memberEpoch();
            endpointEpoch = response.endpointEpoch();
            endpoints = response.endpoints() == null ? endpoints : response.endpoints();
            if (response.tasks() != null) {
                assigned = response.tasks();
                owned.active().addAll(assigned.active());
                owned.standby().removeAll(assigned.active());
                owned.standby().addAll(assigned.standby());
            }
        }

        void leave() {
            send(instanceId != null && random.nextInt(4) > 0 ? -2 : -1, null);
            restart();
        }

        /** An empty group would accept the topology, unlike in Kafka. */
        void joinWithOtherTopology() {
            if (epoch == 0 && !coordinators.group().isEmpty()) {
                send(0, new GroupTopology(random.nextInt(3), subtopologies.subList(0, 1)));
                restart();
            }
        }

        void commit() {
            Subtopology subtopology = subtopologies.get(random.nextInt(subtopologies.size()));
            if (epoch > 0) {
                int sent = Math.max(1, epoch + 1 - random.nextInt(4));
                ErrorCode error = coordinators.commit(
                        memberId, sent, subtopology.inputTopics().get(0), random.nextInt(3));
                count("commit " + (sent < epoch ? "with an old epoch " : "") + error);
            }
        }

        private StreamsHeartbeatResponse send(int sentEpoch, @Nullable GroupTopology topology) {
            boolean isJoining = sentEpoch == 0;
            boolean hasTasks = isJoining || !owned.equals(reported);
            // Kafka loses the offsets of a member that creates the group or replaces itself, and uses older ones after
            // a delay.
            boolean isKept = !hasInitialDelay && coordinators.group() != null && (!isJoining || instanceId == null);
            boolean hasOffsets = isKept && random.nextInt(5) == 0;
            var request = new StreamsHeartbeatRequest(
                    GROUP,
                    memberId,
                    sentEpoch,
                    endpointEpoch,
                    instanceId,
                    null,
                    isJoining ? 20_000 : -1,
                    topology,
                    hasTasks ? owned.active() : null,
                    hasTasks ? owned.standby() : null,
                    hasTasks ? owned.warmup() : null,
                    isJoining ? "process" + process : null,
                    isJoining && hasEndpoints && process > 0 ? new UserEndpoint("host", 40_000 + process) : null,
                    isJoining && process > 0 ? new TreeMap<>(Map.of("zone", "z" + process % 2)) : null,
                    !hasOffsets
                            ? null
                            : new TreeMap<>(Map.of(new GroupTask("0", random.nextInt(3)), random.nextLong(100))),
                    null,
                    !hasStaticMembers && !members().isEmpty() && random.nextInt(200) == 0,
                    "client",
                    InetAddress.getLoopbackAddress().toString());
            StreamsHeartbeatResponse response = coordinators.heartbeat(request, endpoints);
            count(response.error());
            response.statuses().forEach(status -> count(status.code()));
            response.missingTopics().forEach(topic -> coordinators.createTopic(topic.name(), topic.partitions()));
            return response;
        }
    }
}
