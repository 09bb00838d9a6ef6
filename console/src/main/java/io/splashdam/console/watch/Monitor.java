package io.splashdam.console.watch;

import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.console.report.NodeReport;
import io.splashdam.console.report.NodeState;
import io.splashdam.console.snapshot.Snapshot;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the snapshots: at most one per second while requests ask for them, and otherwise one every ten seconds. Both
 * intervals are longer in a large cluster, where a snapshot costs more. Thread-safe.
 */
public final class Monitor {
    /** The interval of the history while no browser is open. */
    public static final long IDLE_INTERVAL_MS = 10_000;

    private static final RepeatLog log = RepeatLog.of(Monitor.class);

    /** Less than the interval of a browser, so that each of its requests gets new numbers. */
    private static final long MAX_AGE_MS = 900;

    private static final int ITEMS_PER_INTERVAL = 1_500;

    private static final int MAX_SLOWDOWN = 12;
    private static final int MAX_CHANGES = 500;

    /** After this time, a node that does not report no longer delays the list of changes. */
    private static final long MAX_INCOMPLETE_MS = 30_000;

    private final InstantSource clock;
    private final LongFunction<Snapshot> source;
    private final List<Check> checks = new CopyOnWriteArrayList<>();
    private final History history = new History();
    private final Attention attention = new Attention();
    private final Deque<Change> changes = new LinkedBlockingDeque<>();
    private volatile List<Finding> findings = List.of();

    // Guarded by this object, so that concurrent requests share one snapshot.
    private @Nullable Snapshot latest;
    private @Nullable Snapshot lastCompared;
    private long takenMs;
    private int slowdown = 1;

    /** Creates a monitor. {@code source} takes a snapshot at the given time. */
    public Monitor(InstantSource clock, LongFunction<Snapshot> source) {
        this.clock = clock;
        this.source = source;
    }

    /** Applies a check to all further snapshots. */
    public void add(Check check) {
        checks.add(check);
    }

    /** Returns a recent snapshot. May block for two seconds if a node does not respond. */
    public Snapshot snapshot() {
        return snapshot(MAX_AGE_MS);
    }

    /** Returns a snapshot that may be some seconds old, so that a second poll of a browser causes no further ones. */
    public Snapshot earlierSnapshot() {
        return snapshot(3 * MAX_AGE_MS);
    }

    private synchronized Snapshot snapshot(long maxAgeMs) {
        return latest != null && Math.abs(clock.millis() - takenMs) < maxAgeMs * slowdown ? latest : take();
    }

    /** Makes the next request see the effect of a change. */
    public synchronized void invalidate() {
        takenMs = 0;
    }

    /** Takes a snapshot unless requests do so. Returns the time until the next call. */
    public synchronized long recordIfIdle() {
        if (Math.abs(clock.millis() - takenMs) >= IDLE_INTERVAL_MS * slowdown / 2) {
            take();
        }
        return IDLE_INTERVAL_MS * slowdown;
    }

    private Snapshot take() {
        Snapshot next = source.apply(clock.millis());
        // The first snapshot has no rates.
        if (latest != null) {
            history.add(next.timeMs(), Series.valuesOf(next));
            Changes.ofMetadata(latest, next).forEach(this::note);
        }
        compareReports(next);
        latest = next;
        takenMs = clock.millis();
        check(next);
        int items = next.nodes().stream()
                .map(NodeState::report)
                .filter(Objects::nonNull)
                .mapToInt(Monitor::itemsOf)
                .sum();
        slowdown = Math.min(MAX_SLOWDOWN, 1 + items / ITEMS_PER_INTERVAL);
        return next;
    }

    private static int itemsOf(NodeReport report) {
        return report.replicas().size()
                + report.groups().stream()
                        .mapToInt(group -> 1 + group.offsets().size())
                        .sum()
                + report.instances().stream()
                        .mapToInt(instance -> instance.operators().size())
                        .sum();
    }

    /** What a slow node has not reported has not stopped. */
    private void compareReports(Snapshot next) {
        if (lastCompared == null) {
            next.applications()
                    .keySet()
                    .forEach(id -> note(new Change(next.timeMs(), Subject.ofApplication(id), "is running")));
            lastCompared = next;
        } else if (next.isComplete() || Math.abs(next.timeMs() - lastCompared.timeMs()) > MAX_INCOMPLETE_MS) {
            Changes.ofReports(lastCompared, next).forEach(this::note);
            lastCompared = next;
        }
    }

    private void check(Snapshot snapshot) {
        List<Finding> found = new ArrayList<>();
        for (Check check : checks) {
            try {
                found.addAll(check.findings(snapshot));
            } catch (RuntimeException e) {
                String name = check.getClass().getSimpleName();
                log.error("The check {} of the console has failed", name, e);
                found.add(Finding.slow(
                        Subject.ofNode(snapshot.image().nodeId()),
                        name,
                        "A check of the console has failed, so this list may be incomplete; see the log."));
            }
        }
        List<Finding> before = findings;
        findings = attention.update(snapshot.timeMs(), found);
        Set<Subject> seen = findings.stream().map(Finding::subject).collect(Collectors.toCollection(HashSet::new));
        for (Finding ended : before) {
            if (seen.add(ended.subject())) {
                note(
                        ended.subject(),
                        "needed attention for " + Words.duration((double) (snapshot.timeMs() - ended.sinceMs())));
            }
        }
    }

    /** Adds a change that snapshots do not show. The text continues the name of the subject. */
    public void note(Subject subject, String text) {
        note(new Change(clock.millis(), subject, text));
    }

    private void note(Change change) {
        changes.addFirst(change);
        if (changes.size() > MAX_CHANGES) {
            changes.pollLast();
        }
    }

    /** Returns what needs attention in the latest snapshot, for all users. */
    public List<Finding> findings() {
        return findings;
    }

    /** Returns the changes for all users, the newest first. */
    public Stream<Change> changes() {
        return changes.stream();
    }

    public History history() {
        return history;
    }
}
