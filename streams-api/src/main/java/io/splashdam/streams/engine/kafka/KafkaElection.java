package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects an instance with the consumer group {@code WORK-election}. A node that restarts within the session timeout keeps its
 * role (KIP-345). Thread-safe; a thread of its own owns the consumer.
 */
final class KafkaElection implements Election {
    private static final Logger log = LoggerFactory.getLogger(KafkaElection.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);

    /** Begins the name of a member that returns under the same name. */
    static final String NODE = "node-";

    private static final int NO_GENERATION = -1;

    private final ClientSettings settings;
    private final String work;
    private final String member;
    private final String topic;
    private final GroupVersion version;
    private final Thread thread;
    private final AtomicBoolean isVerificationDue = new AtomicBoolean();
    private Role loggedRole = Role.UNDECIDED;
    private int firstGeneration = NO_GENERATION;
    private boolean isConfirmationRequested;

    /** True if the result is from a generation that has begun after this instance. The first result of a node may be a stored one. */
    private boolean isConfirmed;

    private volatile String announcement;
    private volatile String activeAnnouncement = "";
    private volatile Role role = Role.UNDECIDED;
    private volatile @Nullable RuntimeException failure;
    private volatile boolean isClosing;

    private KafkaElection(
            ClientSettings settings,
            String work,
            String member,
            String topic,
            String announcement,
            GroupVersion version) {
        this.version = version;
        this.settings = settings;
        this.work = work;
        this.member = member;
        this.topic = topic;
        this.announcement = announcement;
        this.thread = new Thread(this::run, work + "-election");
    }

    static Election join(
            ClientSettings settings,
            String work,
            String member,
            String topic,
            String announcement,
            GroupVersion version) {
        KafkaElection election = new KafkaElection(settings, work, member, topic, announcement, version);
        election.thread.setDaemon(true);
        election.thread.start();
        return election;
    }

    private void run() {
        while (!isClosing && failure == null) {
            try {
                takePart();
            } catch (FencedInstanceIdException e) {
                // Node ids are unique, so the member id came from a coordinator that was replaced before it could store
                // it.
                log.warn("The election of {} has fenced {}; joining again", work, member);
                role = Role.UNDECIDED;
            } catch (InconsistentGroupProtocolException e) {
                failure = KafkaFailure.otherVersion(work, e);
            } catch (RuntimeException e) {
                failure = e;
            }
        }
    }

    private void takePart() {
        Map<String, Object> config = settings.member(
                IsolationLevel.READ_UNCOMMITTED,
                LogClient.electionGroup(work),
                member,
                ElectionAssignor.class,
                Map.of(ElectionAssignor.ELECTION, this));
        // This consumer reads no records.
        config.remove(ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG);
        try (KafkaConsumer<?, ?> consumer =
                new KafkaConsumer<>(VersionedAssignor.offer(config, new ElectionAssignor(), version))) {
            consumer.subscribe(List.of(topic), new ReadNothing(consumer));
            while (!isClosing) {
                if (isVerificationDue.getAndSet(false)) {
                    consumer.enforceRebalance("the work has failed, or its announcement has changed");
                }
                consumer.poll(POLL);
            }
            // With older clients, the others wait until the session has expired.
            if (ClientVersion.IS_CURRENT) {
                consumer.close(CloseOptions.timeout(LEAVE_TIMEOUT)
                        .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
            }
        }
    }

    String announcement() {
        return announcement;
    }

    /** Synchronized with {@link #announce}, so that one of the two notices an outdated announcement. */
    synchronized void onResult(Role result, String elected, int generation) {
        if (firstGeneration == NO_GENERATION) {
            firstGeneration = generation;
        }
        isConfirmed |= generation != firstGeneration || !member.startsWith(NODE);
        isConfirmationRequested = false;
        boolean isOwn = elected.equals(announcement);
        // A standby may have the address of an instance that has ended, and must not redirect to itself.
        activeAnnouncement = isOwn ? "" : elected;
        if (result == Role.ACTIVE && !isOwn) {
            // The others have an earlier announcement, also if a node has kept its role during a restart.
            isVerificationDue.set(true);
        }
        role = result;
        if (result != loggedRole) {
            loggedRole = result;
            log.info("{} is {} on {}", work, result, member);
        }
    }

    @Override
    public Role role() {
        RuntimeException cause = failure;
        if (cause != null) {
            throw new LogAccessFailure(
                    "The election of the instance that runs " + work + " has failed: " + cause.getMessage(), cause);
        }
        return role;
    }

    @Override
    public @Nullable String activeAnnouncement() {
        return role == Role.STANDBY ? activeAnnouncement : null;
    }

    /** A new generation begins only when each member has joined again, or its session has expired. */
    @Override
    public synchronized @Nullable String confirmedAnnouncement() {
        String active = activeAnnouncement();
        if (isConfirmed || active == null || active.isEmpty()) {
            return active;
        }
        if (!isConfirmationRequested) {
            isConfirmationRequested = true;
            isVerificationDue.set(true);
        }
        return "";
    }

    @Override
    public synchronized void announce(String text) {
        boolean isNew = !text.equals(announcement);
        announcement = text;
        // In any other role, the next result shows whether the others have to learn it.
        if (isNew && role == Role.ACTIVE) {
            isVerificationDue.set(true);
        }
    }

    @Override
    public void verify() {
        role = Role.UNDECIDED;
        isVerificationDue.set(true);
    }

    @Override
    public void close() {
        isClosing = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record ReadNothing(KafkaConsumer<?, ?> consumer) implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            // Without a position the consumer would look for a committed offset.
            partitions.forEach(partition -> consumer.seek(partition, 0));
            consumer.pause(partitions);
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
    }
}
