package io.splashdam.console.groups;

import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Lagging;
import io.splashdam.console.watch.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Finds groups that fall behind, and those that have stopped while records arrive. Used by one thread at a time. */
public final class LagCheck implements Check {
    /** A group that was active for a shorter time is a job or a look into a topic, whose end is normal. */
    private static final long MIN_SERVICE_MS = 600_000;

    /** A group that has been inactive for so long is taken to be retired. */
    private static final long MAX_STOPPED_MS = 3_600_000;

    private static final long ASSIGNMENT_AGE_MS = 60_000;
    private static final int MAX_QUESTIONS_PER_ROUND = 20;

    private final Function<GroupState, CompletableFuture<Set<String>>> assignedTopics;
    private final Map<String, Assigned> assigned = new ConcurrentHashMap<>();
    private int questions;
    private Map<String, Activity> activities = Map.of();

    private record Assigned(Set<String> topics, long askedMs) {}

    private record Activity(long firstMs, long lastMs, boolean isActive) {}

    /** Creates the check. {@code assignedTopics} asks the coordinator of a group. */
    public LagCheck(Function<GroupState, CompletableFuture<Set<String>>> assignedTopics) {
        this.assignedTopics = assignedTopics;
    }

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        long nowMs = snapshot.timeMs();
        List<Finding> found = new ArrayList<>();
        Map<String, Activity> next = new HashMap<>();
        for (GroupState group : snapshot.groups().values()) {
            Activity known = activities.get(group.id());
            boolean isOfPipeline = snapshot.isOfPipeline(group.id());
            if (isOfPipeline || group.hasMembers() || group.rate() > 0) {
                next.put(
                        group.id(),
                        new Activity(known != null && known.isActive() ? known.firstMs() : nowMs, nowMs, true));
                if (!isOfPipeline) {
                    lagging(group)
                            .flatMap(any -> lagging(assignedPart(nowMs, group)))
                            .ifPresent(found::add);
                }
            } else if (known != null
                    && known.lastMs() - known.firstMs() >= MIN_SERVICE_MS
                    && nowMs - known.lastMs() < MAX_STOPPED_MS) {
                next.put(group.id(), new Activity(known.firstMs(), known.lastMs(), false));
                lagging(group)
                        .ifPresent(lag -> found.add(
                                Finding.slow(lag.subject(), "group.stopped", "The group has no members. " + lag.text())
                                        .since(known.lastMs())));
            }
        }
        activities = next;
        assigned.keySet().retainAll(next.keySet());
        questions = 0;
        return found;
    }

    /** A group keeps the offsets of topics that it no longer reads. The response arrives within the patience of the finding. */
    private GroupState assignedPart(long nowMs, GroupState group) {
        Assigned known = assigned.getOrDefault(group.id(), new Assigned(Set.of(), 0));
        if (Math.abs(nowMs - known.askedMs()) > ASSIGNMENT_AGE_MS && questions++ < MAX_QUESTIONS_PER_ROUND) {
            assigned.put(group.id(), new Assigned(known.topics(), nowMs));
            var unused = assignedTopics
                    .apply(group)
                    .thenAccept(topics -> assigned.put(group.id(), new Assigned(topics, nowMs)));
        }
        return known.topics().isEmpty() ? group : group.withTopics(known.topics()::contains);
    }

    private static Optional<Finding> lagging(GroupState group) {
        return Lagging.check(Subject.ofGroup(group.id()), group.lag(), group.lagMs(), group.growth());
    }
}
