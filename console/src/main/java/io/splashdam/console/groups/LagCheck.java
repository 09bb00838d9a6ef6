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

/** Finds groups that fall behind, and those that have stopped while records arrive. Pure; used by one thread at a time. */
public final class LagCheck implements Check {
    /** A group that was active for a shorter time is a job or a look into a topic, whose end is normal. */
    private static final long MIN_SERVICE_MS = 600_000;

    /** A group that has been inactive for so long is taken to be retired. */
    private static final long MAX_STOPPED_MS = 3_600_000;

    private Map<String, Activity> activities = Map.of();

    private record Activity(long firstMs, long lastMs, boolean isActive) {}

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
                    lagging(group).ifPresent(found::add);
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
        return found;
    }

    private static Optional<Finding> lagging(GroupState group) {
        return Lagging.check(Subject.ofGroup(group.id()), group.lag(), group.lagMs(), group.growth());
    }
}
