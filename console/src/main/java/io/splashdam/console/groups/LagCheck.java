package io.splashdam.console.groups;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Lagging;
import io.splashdam.console.watch.Subject;
import io.splashdam.console.watch.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds groups that fall behind or have missed records, and those that have stopped while records arrive. Used by one thread at a time. */
public final class LagCheck implements Check {
    /** A group that was active for a shorter time is a job or a look into a topic, whose end is normal. */
    private static final long MIN_SERVICE_MS = 600_000;

    /** A group that has been inactive for so long is taken to be retired. */
    private static final long MAX_STOPPED_MS = 3_600_000;

    /** Allows for the commit of records that were read just before their deletion. */
    private static final long PATIENCE_MS = 8_000;

    private static final long ASSIGNMENT_AGE_MS = 60_000;
    private static final int MAX_QUESTIONS_PER_ROUND = 20;

    private final Function<GroupState, CompletableFuture<Set<String>>> assignedTopics;
    private final Map<String, Assigned> assigned = new ConcurrentHashMap<>();
    private int questions;
    private Map<String, Activity> activities = Map.of();

    private record Assigned(Set<String> topics, long askedMs) {}

    private record Activity(long firstMs, long lastMs, boolean isActive, boolean wasOfPipeline) {}

    /** Creates the check. {@code assignedTopics} asks the coordinator of a group. */
    public LagCheck(Function<GroupState, CompletableFuture<Set<String>>> assignedTopics) {
        this.assignedTopics = assignedTopics;
    }

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        long nowMs = snapshot.timeMs();
        List<Finding> found = new ArrayList<>();
        Map<String, Activity> next = new HashMap<>(activities);
        next.entrySet()
                .removeIf(each -> nowMs - each.getValue().lastMs() >= MAX_STOPPED_MS
                        || !snapshot.groups().containsKey(each.getKey()));
        for (GroupState group : snapshot.groups().values()) {
            Activity known = next.get(group.id());
            boolean isOfPipeline = snapshot.isOfPipeline(group.id());
            if (isOfPipeline || group.hasMembers() || group.rate() > 0) {
                next.put(
                        group.id(),
                        known != null && known.isActive()
                                ? new Activity(known.firstMs(), nowMs, true, isOfPipeline || known.wasOfPipeline())
                                : new Activity(nowMs, nowMs, true, isOfPipeline));
                if (!isOfPipeline) {
                    behind(group)
                            .flatMap(any -> behind(assignedPart(nowMs, group)))
                            .ifPresent(found::add);
                } else if (group.deleted() > 0) {
                    missed(group.withTopics(inputsOf(snapshot, group.id())::contains))
                            .ifPresent(found::add);
                }
            } else if (known != null) {
                next.put(group.id(), new Activity(known.firstMs(), known.lastMs(), false, known.wasOfPipeline()));
                stopped(group, known).ifPresent(found::add);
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
            var _ = assignedTopics
                    .apply(group)
                    .thenAccept(topics -> assigned.put(group.id(), new Assigned(topics, nowMs)));
        }
        return known.topics().isEmpty() ? group : group.withTopics(known.topics()::contains);
    }

    private static Set<String> inputsOf(Snapshot snapshot, String group) {
        return Stream.concat(
                        Stream.ofNullable(snapshot.applications().get(group))
                                .flatMap(each -> each.inputs().stream())
                                .map(InstanceReport.Input::topic),
                        snapshot.connectors().values().stream()
                                .filter(each -> each.report().group().equals(group))
                                .flatMap(each -> each.report().topics().stream()))
                .collect(Collectors.toSet());
    }

    /** A pipeline in another process cannot report its own failure, so its end counts as soon as records wait. */
    private static Optional<Finding> stopped(GroupState group, Activity last) {
        if (!last.wasOfPipeline() && last.lastMs() - last.firstMs() < MIN_SERVICE_MS) {
            return Optional.empty();
        }
        if (group.deleted() > 0
                || (last.wasOfPipeline() ? group.lag() == 0 : lagging(group).isEmpty())) {
            return missed(group);
        }
        String text = (last.wasOfPipeline()
                        ? "The application or sink has stopped or failed; see its log. "
                        : "The group has no members. ")
                + Words.lag(group.lag(), group.lagMs(), group.growth());
        return Optional.of(Finding.slow(Subject.ofGroup(group.id()), "group.stopped", text)
                .since(last.lastMs())
                .withTopics(laggingTopics(group)));
    }

    private static Optional<Finding> behind(GroupState group) {
        return missed(group).or(() -> lagging(group));
    }

    private static Optional<Finding> missed(GroupState group) {
        if (group.deleted() == 0) {
            return Optional.empty();
        }
        String text = Words.count(group.deleted(), "offset")
                + " were deleted before the group had committed them, so it has probably missed their records. Raise the retention, or consume faster.";
        return Optional.of(Finding.bad(Subject.ofGroup(group.id()), "group.missed", text)
                .withPatience(PATIENCE_MS)
                .withTopics(group.topicsWith(each -> each.deleted() > 0)));
    }

    private static Optional<Finding> lagging(GroupState group) {
        return Lagging.check(Subject.ofGroup(group.id()), group.lag(), group.lagMs(), group.growth())
                .map(lag -> group.isBlocked()
                        ? Lagging.finding(
                                lag.subject(), "An open transaction blocks it; see Transactions. " + lag.text())
                        : lag)
                .map(lag -> lag.withTopics(laggingTopics(group)));
    }

    private static Set<String> laggingTopics(GroupState group) {
        return group.topicsWith(each -> each.lag() > 0);
    }
}
