package io.splashdam.streams.engine.pipeline;

import io.splashdam.streams.engine.app.VersionGate;
import io.splashdam.streams.engine.app.VersionGate.Turn;
import io.splashdam.streams.engine.log.GroupMembers;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.VersionMember;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets only one version of a pipeline run at a time (docs/internals/design/topology-changes.md). Each process is a
 * member of the group {@code ID-splashdam-version-running} from before its checks until its parts have stopped. Its
 * client id has the digest of its version, which others can read even during a rebalance.
 *
 * <p>One thread calls {@link #tryToEnter}. Any thread may call the other methods.
 */
final class PipelineVersion implements ManagedApplication.Version {
    private static final Logger log = LoggerFactory.getLogger(PipelineVersion.class);

    private static final long ANNOUNCEMENT_NS = 5_000_000_000L;

    private final LogClient logClient;
    private final String subject;
    private final String work;
    private final String group;
    private final List<ManagedApplication> apps;
    private final GroupVersion version;
    private final String clientId;
    private final Supplier<String> code;
    private final Runnable onRefused;
    private volatile @Nullable VersionMember member;
    private volatile boolean hasEntered;
    private volatile String waitReason = "";
    private Turn turn = Turn.UNDECIDED;

    /** Guarded by {@code this}, like {@link #isClosed}. */
    private Runnable leave = () -> {};

    private Runnable endWait = () -> {};

    private boolean isClosed;

    PipelineVersion(
            LogClient logClient,
            String pipelineId,
            String parts,
            List<ManagedApplication> apps,
            Supplier<String> code,
            Runnable onRefused) {
        this.logClient = logClient;
        this.subject = "Pipeline " + pipelineId;
        this.work = pipelineId + "-splashdam-version";
        this.group = LogClient.presenceGroup(work);
        this.apps = apps;
        this.version = GroupVersion.of(parts
                + apps.stream()
                        .map(app -> app.id() + " "
                                + app.lifecycle().gate().version().digest())
                        .sorted()
                        .toList());
        this.clientId = clientIdPrefix() + UUID.randomUUID();
        this.code = code;
        this.onRefused = onRefused;
    }

    private String clientIdPrefix() {
        return work + "-" + version.digest() + "-";
    }

    @Override
    public boolean tryToEnter() {
        turn = logClient.hasGroups() ? joinGroup() : showInBroker();
        if (turn == Turn.OPEN) {
            // The members of a killed process expire at different times, and an application may run without its
            // pipeline.
            turn = apps.stream()
                    .map(app -> app.lifecycle().lookForOtherVersion())
                    .reduce(Turn.OPEN, Turn::and);
        }
        hasEntered = turn == Turn.OPEN;
        if (hasEntered) {
            show("");
            setEndOfWait(() -> {});
        }
        return hasEntered;
    }

    private Turn showInBroker() {
        GroupMembers members = logClient.membersOf(group);
        if (members != null && !members.isEmpty() && !members.isEmbedded()) {
            return Turn.TAKEN;
        }
        enter(logClient.showPresence(work));
        return Turn.OPEN;
    }

    private Turn joinGroup() {
        GroupMembers members = logClient.membersOf(group);
        if (members == null) {
            log.warn("{} may not use group {}, so a rolling deploy cannot wait for its connectors", subject, group);
            return Turn.OPEN;
        }
        if (members.isEmbedded()) {
            throw VersionGate.inBroker(subject);
        }
        if (!members.clientIds().stream().allMatch(id -> id.startsWith(clientIdPrefix()))) {
            return Turn.TAKEN;
        }
        VersionMember joining = member;
        if (joining == null || joining.isRefused()) {
            joining = logClient.joinVersion(group, clientId, version, code.get(), onRefused);
            member = joining;
            enter(joining::close);
        }
        // The coordinator lists a member as soon as it has accepted it. The rebalance can take seconds longer.
        return members.clientIds().contains(clientId) || joining.hasFailed() ? Turn.OPEN : Turn.UNDECIDED;
    }

    private synchronized void enter(Runnable leaving) {
        leave = leaving;
        if (isClosed) {
            leaving.run();
        }
    }

    @Override
    public boolean isTaken() {
        return turn == Turn.TAKEN;
    }

    @Override
    public Duration pause() {
        return turn.pause();
    }

    @Override
    public void showWait() {
        announceWait();
        show(VersionGate.explainWait(subject));
        log.warn("{}", waitReason);
    }

    /** The process counts as ready only when the running version can see it, because that version may be stopped at once. */
    private void announceWait() {
        setEndOfWait(logClient.showPresence(successors()));
        long deadlineNs = System.nanoTime() + ANNOUNCEMENT_NS;
        while (logClient.membersOf(LogClient.presenceGroup(successors())) instanceof GroupMembers members
                && members.isEmpty()
                && System.nanoTime() - deadlineNs < 0) {
            LockSupport.parkNanos(Turn.UNDECIDED.pause().toNanos());
        }
    }

    private String successors() {
        return work + "-next";
    }

    private synchronized void setEndOfWait(Runnable next) {
        endWait.run();
        endWait = next;
        if (isClosed) {
            next.run();
        }
    }

    @Override
    public boolean hasSuccessor() {
        return hasEntered
                && logClient.hasGroups()
                && logClient.isReachable()
                && logClient.membersOf(LogClient.presenceGroup(successors())) instanceof GroupMembers members
                && !members.isEmpty();
    }

    private void show(String reason) {
        waitReason = reason;
        apps.forEach(app -> app.lifecycle().gate().showWait(reason));
    }

    @Override
    public String waitReason() {
        return waitReason;
    }

    @Override
    public int codeCount() {
        VersionMember joined = member;
        return joined == null ? 0 : joined.labels().size();
    }

    @Override
    public @Nullable LogAccessFailure failure() {
        VersionMember joined = member;
        return hasEntered && joined != null && joined.isRefused()
                ? LogAccessFailure.otherInstance(
                        subject + " has been taken over by another version. If this process is started again, it waits"
                                + " until that version has stopped",
                        null)
                : null;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        leave.run();
        endWait.run();
    }
}
