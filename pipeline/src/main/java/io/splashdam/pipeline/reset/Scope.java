package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.state.remedy.Remedy;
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
 * Decides which parts of a pipeline a reset affects. Pure.
 *
 * <p>The outputs of an application that is reset are emptied. Everything that reads or writes an emptied topic is reset
 * too, because it has seen or produced the old records.
 */
public final class Scope {
    private final List<ResetStage> stages;
    private final Set<String> requested;
    private final Set<String> kept;
    private final Set<ResetStage> reset;
    private final Set<String> emptied;

    /**
     * Computes the scope.
     *
     * @param requested the topics of {@code --empty-topic}
     * @param kept the topics of {@code --keep-topic}
     * @throws PipelineException if an output may also contain input, and the user has not decided about it
     */
    Scope(List<ResetStage> stages, Collection<ResetStage> selected, Set<String> requested, Set<String> kept) {
        this.stages = stages;
        this.requested = requested;
        this.kept = kept;
        this.reset = new HashSet<>(selected);
        this.emptied = new TreeSet<>(requested);
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = addOutputs();
            for (ResetStage stage : stages) {
                if (emptied.stream()
                        .anyMatch(topic ->
                                stage.reads().contains(topic) || stage.writes().contains(topic))) {
                    hasGrown |= reset.add(stage);
                }
            }
        }
    }

    /** Returns the scope of all applications, in which no topic is emptied. */
    public static Scope ofApplications(List<ResetStage> stages) {
        Set<String> outputs = new HashSet<>();
        stages.forEach(stage -> {
            outputs.addAll(stage.writes());
            Optional.ofNullable(stage.deadLetters()).ifPresent(outputs::add);
        });
        return new Scope(
                stages,
                stages.stream().filter(stage -> stage.application() != null).toList(),
                Set.of(),
                outputs);
    }

    private boolean addOutputs() {
        int before = emptied.size();
        for (ResetStage stage : reset()) {
            stage.writes().stream()
                    .filter(topic -> !kept.contains(topic))
                    .sorted()
                    .forEach(this::empty);
            String letters = stage.deadLetters();
            if (letters != null && !kept.contains(letters) && writers(letters).allMatch(reset::contains)) {
                emptied.add(letters);
            }
        }
        return emptied.size() > before;
    }

    private void empty(String topic) {
        if (!requested.contains(topic) && mayHaveInput(topic)) {
            throw new PipelineException(
                    Reason.INVALID,
                    "topic " + topic + " has results, but may also have the only copy of some input;"
                            + " add " + Remedy.emptyTopic(topic)
                            + ", which loses the input that no source reads again, or " + Remedy.keepTopic(topic)
                            + ", whose readers then get the results twice");
        }
        emptied.add(topic);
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
