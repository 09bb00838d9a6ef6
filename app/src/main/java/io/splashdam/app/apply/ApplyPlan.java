package io.splashdam.app.apply;

import io.splashdam.app.apply.Step.SettingChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The steps that make the topics match a file. Pure.
 *
 * @param steps in the order of execution: creations and changes by name, then deletions
 * @param impossibleChanges descriptions of changes that are impossible. If there are any, nothing is changed
 * @param unchanged the topics that match the file already
 */
record ApplyPlan(List<Step> steps, List<String> impossibleChanges, List<String> unchanged) {
    /**
     * Compares the file with the cluster.
     *
     * @param prune also deletes topics and settings that are not in the file
     */
    static ApplyPlan of(List<DesiredTopic> wanted, Map<String, ActualTopic> actual, boolean prune) {
        var steps = new ArrayList<Step>();
        var refusals = new ArrayList<String>();
        var unchanged = new ArrayList<String>();
        var named = new HashSet<String>();
        for (DesiredTopic topic : wanted) {
            named.add(topic.name());
            ActualTopic there = actual.get(topic.name());
            if (there == null) {
                steps.add(Step.create(topic));
                continue;
            }
            findImpossibleChanges(topic, there, refusals);
            List<SettingChange> settings = settings(topic, there, prune);
            Integer partitions = topic.partitions();
            boolean isGrowing = partitions != null && partitions > there.partitions();
            if (settings.isEmpty() && !isGrowing) {
                unchanged.add(topic.name());
            } else {
                steps.add(Step.change(there, isGrowing ? partitions : null, settings));
            }
        }
        if (prune) {
            prune(actual, named, steps);
        }
        return new ApplyPlan(List.copyOf(steps), List.copyOf(refusals), List.copyOf(unchanged));
    }

    private static void findImpossibleChanges(DesiredTopic topic, ActualTopic there, List<String> impossibleChanges) {
        if (topic.partitions() != null && topic.partitions() < there.partitions()) {
            impossibleChanges.add(topic.name() + " has " + there.partitions()
                    + " partitions and cannot have fewer, but the file specifies " + topic.partitions());
        }
        if (topic.replicationFactor() != null && topic.replicationFactor() != there.replicationFactor()) {
            impossibleChanges.add(topic.name() + " has " + there.replicationFactor()
                    + " replicas of each partition, which only a reassignment can change, but the file specifies "
                    + topic.replicationFactor());
        }
    }

    private static List<SettingChange> settings(DesiredTopic topic, ActualTopic there, boolean prune) {
        var settings = new TreeMap<String, SettingChange>();
        topic.configs().forEach((key, now) -> {
            String own = there.own().get(key);
            if (!Objects.equals(own, now)) {
                settings.put(
                        key,
                        new SettingChange(
                                key, own != null ? own : there.effective().get(key), now));
            }
        });
        if (prune) {
            there.own().forEach((key, before) -> {
                if (!topic.configs().containsKey(key)) {
                    settings.put(key, new SettingChange(key, before, null));
                }
            });
        }
        return List.copyOf(settings.values());
    }

    private static void prune(Map<String, ActualTopic> actual, Set<String> named, List<Step> steps) {
        new TreeMap<>(actual)
                .values().stream()
                        .filter(there ->
                                !there.isInternal() && !there.name().startsWith("__") && !named.contains(there.name()))
                        .forEach(there -> steps.add(Step.delete(there)));
    }

    /** Returns the number of changes, as one line. */
    String summary() {
        long created = count(Step.Action.CREATE);
        long changed = count(Step.Action.CHANGE);
        long deleted = count(Step.Action.DELETE);
        return created + " to create, " + changed + " to change, " + deleted + " to delete, " + unchanged.size()
                + " unchanged";
    }

    private long count(Step.Action action) {
        return steps.stream().filter(step -> step.action() == action).count();
    }
}
