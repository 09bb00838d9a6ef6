package io.splashdam.broker.coordinator.group.streams;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the target assignment of a streams group. The result depends only on the input.
 *
 * <p>The numbers of active tasks of two members differ by at most one, and the remainder is spread over the processes.
 * Within these limits, a task stays on its member, or else moves to a process that has a copy of its state. Each
 * standby task runs in another process than all other copies of the task, with other client tags if possible.
 */
public final class StickyTaskAssignor {
    /** The name in settings and descriptions. */
    public static final String NAME = "sticky";

    /** A member that has to give up tasks keeps some of each subtopology in this order. */
    private static final Comparator<GroupTask> BY_PARTITION =
            Comparator.comparingInt(GroupTask::partition).thenComparing(GroupTask::subtopologyId);

    private static final Comparator<Worker> BY_LOAD = Comparator.<Worker>comparingInt(worker -> worker.load)
            .thenComparingDouble(worker -> worker.instance.load());

    private final List<Worker> workers = new ArrayList<>();
    private final Map<String, Instance> instances = new HashMap<>();
    private final Map<GroupTask, Worker> owners = new HashMap<>();
    private final Map<GroupTask, List<Copy>> copies = new HashMap<>();
    private final Map<GroupTask, List<Instance>> placed = new HashMap<>();
    private final int activeShare;
    private final int remainder;
    private int remainderLeft;

    /**
     * Describes a member.
     *
     * @param current the tasks that the member has now
     * @param offsets the sum of the changelog offsets of each task whose state the member has reported
     */
    public record MemberSpec(
            String memberId,
            String processId,
            Map<String, String> clientTags,
            Tasks current,
            Map<GroupTask, Long> offsets) {}

    /** A process of the application. */
    private static final class Instance {
        final List<Worker> workers = new ArrayList<>();
        int tasks;
        int remainderTaken;

        double load() {
            return (double) tasks / workers.size();
        }
    }

    /** A member with the tasks that it has received so far. */
    private static final class Worker {
        final MemberSpec spec;
        final Instance instance;
        final Tasks target = Tasks.mutable();
        int load;

        Worker(MemberSpec spec, Instance instance) {
            this.spec = spec;
            this.instance = instance;
        }
    }

    /** State of a task on a member. It is open if the member has the task in some role. */
    private record Copy(Worker worker, boolean isOpen, long offset) {}

    private StickyTaskAssignor(List<MemberSpec> members, int taskCount) {
        members.stream().sorted(Comparator.comparing(MemberSpec::memberId)).forEach(this::add);
        Comparator<Copy> bestFirst = Comparator.comparing(Copy::isOpen)
                .thenComparingLong(Copy::offset)
                .reversed();
        copies.values().forEach(list -> list.sort(bestFirst));
        activeShare = taskCount / workers.size();
        remainder = taskCount % workers.size();
        remainderLeft = remainder;
    }

    private void add(MemberSpec member) {
        Worker worker = new Worker(member, instances.computeIfAbsent(member.processId(), id -> new Instance()));
        worker.instance.workers.add(worker);
        workers.add(worker);
        member.current().active().forEach(task -> owners.put(task, worker));
        Set<GroupTask> open = new HashSet<>();
        member.current().roles().forEach(open::addAll);
        Set<GroupTask> known = new HashSet<>(open);
        known.addAll(member.offsets().keySet());
        for (GroupTask task : known) {
            Copy copy = new Copy(worker, open.contains(task), member.offsets().getOrDefault(task, 0L));
            copies.computeIfAbsent(task, id -> new ArrayList<>()).add(copy);
        }
    }

    /**
     * Returns the target assignment by member id.
     *
     * @param members at least one member
     * @param statefulTasks those of {@code tasks} that have changelogs
     * @param rackAwareTags the keys of the client tags in which the copies of a task should differ
     */
    public static Map<String, Tasks> assign(
            List<MemberSpec> members,
            SortedSet<GroupTask> tasks,
            SortedSet<GroupTask> statefulTasks,
            int standbyReplicas,
            List<String> rackAwareTags) {
        StickyTaskAssignor assignor = new StickyTaskAssignor(members, tasks.size());
        assignor.assignActive(tasks);
        int replicas = Math.min(standbyReplicas, assignor.instances.size() - 1);
        assignor.assignStandby(statefulTasks, replicas, rackAwareTags);
        Map<String, Tasks> targets = new TreeMap<>();
        assignor.workers.forEach(worker -> targets.put(worker.spec.memberId(), worker.target));
        return targets;
    }

    // ---- active tasks

    private void assignActive(SortedSet<GroupTask> tasks) {
        List<GroupTask> open = tasks.stream().sorted(BY_PARTITION).toList();
        open = activate(
                open,
                task -> Stream.ofNullable(owners.get(task))
                        .filter(this::hasRoom)
                        .findFirst());
        open = activate(open, task -> nearState(task).filter(this::hasRoom).findFirst());
        open = activate(
                open.stream().sorted().toList(),
                task -> workers.stream().filter(this::hasRoom).min(BY_LOAD));
        if (!open.isEmpty()) {
            throw new IllegalStateException("Expected a member for each task, but there is none for " + open.get(0));
        }
    }

    /** Gives each task to the chosen member. Returns the tasks for which none was chosen. */
    private List<GroupTask> activate(List<GroupTask> tasks, Function<GroupTask, Optional<Worker>> choice) {
        List<GroupTask> open = new ArrayList<>();
        for (GroupTask task : tasks) {
            choice.apply(task).ifPresentOrElse(worker -> activate(task, worker), () -> open.add(task));
        }
        return open;
    }

    private void activate(GroupTask task, Worker worker) {
        if (worker.load == activeShare) {
            remainderLeft--;
            worker.instance.remainderTaken++;
        }
        place(task, worker, worker.target.active());
    }

    private boolean hasRoom(Worker worker) {
        Instance instance = worker.instance;
        return worker.load < activeShare
                || worker.load == activeShare
                        && remainderLeft > 0
                        && (long) instance.remainderTaken * workers.size() < (long) remainder * instance.workers.size();
    }

    /** Returns the members that have state of a task, followed by the other members of their processes. */
    private Stream<Worker> nearState(GroupTask task) {
        List<Copy> found = copies.getOrDefault(task, List.of());
        return Stream.concat(
                found.stream().map(Copy::worker),
                found.stream()
                        .flatMap(copy -> copy.worker().instance.workers.stream().sorted(BY_LOAD)));
    }

    private void place(GroupTask task, Worker worker, SortedSet<GroupTask> role) {
        role.add(task);
        worker.load++;
        worker.instance.tasks++;
        placed.computeIfAbsent(task, id -> new ArrayList<>()).add(worker.instance);
    }

    // ---- standby tasks

    private void assignStandby(SortedSet<GroupTask> tasks, int replicas, List<String> tags) {
        long total = placed.size() + (long) tasks.size() * replicas;
        long share = (total + workers.size() - 1) / workers.size();
        List<GroupTask> open = new ArrayList<>();
        for (GroupTask task : tasks) {
            for (int replica = 0; replica < replicas; replica++) {
                nearState(task)
                        .filter(worker -> worker.load < share)
                        .filter(candidates(task, tags))
                        .findFirst()
                        .ifPresentOrElse(worker -> place(task, worker, worker.target.standby()), () -> open.add(task));
            }
        }
        for (GroupTask task : open) {
            Worker worker =
                    workers.stream().filter(candidates(task, tags)).min(BY_LOAD).orElseThrow();
            place(task, worker, worker.target.standby());
        }
    }

    /** Selects the members of those processes without the task that differ most in their tags from the processes with it. */
    private Predicate<Worker> candidates(GroupTask task, List<String> tags) {
        List<Instance> used = placed.getOrDefault(task, List.of());
        if (tags.isEmpty()) {
            return worker -> !used.contains(worker.instance);
        }
        ToIntFunction<Instance> distance =
                instance -> used.contains(instance) ? -1 : newTagValues(instance, used, tags);
        int greatest = instances.values().stream().mapToInt(distance).max().orElseThrow();
        return worker -> distance.applyAsInt(worker.instance) == greatest;
    }

    private static int newTagValues(Instance instance, List<Instance> used, List<String> tags) {
        int count = 0;
        for (String tag : tags) {
            String value = tagOf(instance, tag);
            count += value != null && used.stream().noneMatch(other -> value.equals(tagOf(other, tag))) ? 1 : 0;
        }
        return count;
    }

    private static @Nullable String tagOf(Instance instance, String tag) {
        return instance.workers.get(0).spec.clientTags().get(tag);
    }
}
