package io.splashdam.pipeline.reset;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Holds the parts of a pipeline that an operation affects: the selected ones, and those that read or write an emptied topic.
 * Pure.
 */
public final class Scope {
    private final List<ResetStage> stages;
    private final Set<ResetStage> reset;
    private final Set<String> emptied;

    Scope(List<ResetStage> stages, Collection<ResetStage> selected, Set<String> emptied) {
        this.stages = stages;
        this.reset = new HashSet<>(selected);
        this.emptied = new TreeSet<>(emptied);
        stages.stream()
                .filter(stage -> Stream.concat(stage.reads().stream(), stage.writes().stream())
                        .anyMatch(emptied::contains))
                .forEach(reset::add);
    }

    /** Returns the scope of all applications, in which no topic is emptied. */
    public static Scope ofApplications(List<ResetStage> stages) {
        return new Scope(
                stages,
                stages.stream().filter(stage -> stage.application() != null).toList(),
                Set.of());
    }

    /** Returns true if a source writes the topic, or if it is part of a loop, which something else has to feed. */
    public boolean mayHaveInput(String topic) {
        Set<String> reached = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(topic));
        while (!open.isEmpty()) {
            readers(open.pop())
                    .flatMap(stage -> stage.writes().stream())
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached.contains(topic) || writers(topic).anyMatch(stage -> stage.kind() == StageKind.SOURCE);
    }

    /** Returns true if an application or a connector reads or writes the topic. */
    boolean isUsed(String topic) {
        return Stream.concat(readers(topic), writers(topic)).findAny().isPresent();
    }

    private Stream<ResetStage> readers(String topic) {
        return stages.stream().filter(stage -> stage.reads().contains(topic));
    }

    private Stream<ResetStage> writers(String topic) {
        return stages.stream().filter(stage -> stage.isWriterOf(topic));
    }

    /** Returns the applications and connectors that start again, in the order of the pipeline. */
    public List<ResetStage> reset() {
        return stages.stream().filter(reset::contains).toList();
    }

    public List<ResetStage> all() {
        return stages;
    }

    public List<ResetStage> applications() {
        return reset().stream().filter(stage -> stage.application() != null).toList();
    }

    public List<ResetStage> unaffected() {
        return stages.stream().filter(stage -> !reset.contains(stage)).toList();
    }

    Set<String> emptied() {
        return emptied;
    }

    /** Returns the topics that keep their records and receive them again. */
    public Set<String> writtenAgain() {
        Set<String> topics = new TreeSet<>();
        for (ResetStage stage : reset) {
            topics.addAll(stage.writes());
            Optional.ofNullable(stage.deadLetters()).ifPresent(topics::add);
        }
        topics.removeAll(emptied);
        return topics;
    }
}
