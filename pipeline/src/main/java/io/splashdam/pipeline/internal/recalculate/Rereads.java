package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reread.OriginComparison;
import io.splashdam.pipeline.internal.reread.TopicRewrite;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.RowTimes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans and executes the part of a recalculation in which sources read their origins again. Used by one thread.
 *
 * <p>A topic is created again in the order of the files if none of its records has to stay, and its events look up only
 * mirrors. Otherwise it is copied twice, and keeps its number of partitions.
 */
final class Rereads {

    private final Review review;
    private final StoredPipeline pipeline;
    private final Map<Part, OriginComparison> comparisons = new LinkedHashMap<>();
    private final List<Obstacle> obstacles = new ArrayList<>();

    /** Compares the origins of some sources with their topics, and changes nothing. */
    Rereads(Review review, StoredPipeline pipeline, List<Part> sources) {
        this.review = review;
        this.pipeline = pipeline;
        for (Part source : sources) {
            review.input(source).orElseThrow().obstacles().forEach(text -> addObstacle(source.toString(), text, true));
            pipeline.topicOf(source)
                    .adopted()
                    .obstacle(source.id(), pipeline.topicOf(source).name())
                    .ifPresent(text -> addObstacle(source.toString(), text, true));
            try {
                OriginComparison comparison =
                        pipeline.comparison(source, review.input(source).orElseThrow());
                comparisons.put(source, comparison);
                comparison.loss().ifPresent(text -> addObstacle(source.toString(), text, true));
            } catch (IOException e) {
                addObstacle(source.toString(), String.valueOf(e.getMessage()), false);
            }
        }
    }

    private void addObstacle(String name, String reason, boolean canBeAllowed) {
        obstacles.add(new Obstacle(name, reason, canBeAllowed));
    }

    List<Obstacle> obstacles() {
        return obstacles;
    }

    /** Returns true if a topic has nothing to keep, so that it can be deleted and created again. */
    boolean replacesAll(String topic) {
        InputTopic input = pipeline.topic(topic);
        return review.graph().writersOf(topic).stream().allMatch(comparisons::containsKey)
                && !input.isBeingRewritten()
                && OriginComparison.replaceAll(comparisonsOf(topic), input);
    }

    /** Returns why a topic cannot keep some records and lose others. */
    Optional<Obstacle> obstacleToRewriting(String topic) {
        Map<String, String> settings = pipeline.logClient().topicSettings(topic);
        if (settings.getOrDefault("cleanup.policy", "delete").contains("delete")) {
            return Optional.empty();
        }
        String reason = "no record can be deleted from it; give it retention.ms=-1 and cleanup.policy=compact,delete";
        return Optional.of(new Obstacle("topic." + topic, reason, false));
    }

    /**
     * Returns the obstacles of a topic for which it matters when its records arrived. A changed record counts as a new one, which is
     * right if nothing has processed it.
     *
     * @param sent the offsets up to which the results of the topic have been sent
     */
    List<Obstacle> obstaclesToOrder(String topic, Map<TopicPartition, Long> sent) {
        String effect =
                ", and would count as new: their results are sent again, and they get the present rows of tables";
        String pipelineId = pipeline.request().pipelineId();
        Map<TopicPartition, Long> processed = new HashMap<>(sent);
        Stream.concat(
                        review.graph().readersOf(topic).stream().map(part -> part.group(pipelineId)),
                        review.removed(Part.Kind.APPLICATION).stream().map(part -> part.group(pipelineId)))
                .map(pipeline.logClient()::latestCommittedOffsets)
                .forEach(offsets ->
                        offsets.forEach((partition, offset) -> processed.merge(partition, offset, Math::max)));
        boolean isAlone = comparisonsOf(topic).size() == 1;
        return review.graph().writersOf(topic).stream()
                .flatMap(source -> Stream.ofNullable(comparisons.get(source))
                        .filter(comparison -> comparison.hasPassedGoneRecord(processed))
                        .flatMap(comparison -> comparison.unrecognizedChanges(isAlone).stream())
                        .map(text -> new Obstacle(source.toString(), text + effect, true)))
                .toList();
    }

    /**
     * Returns the obstacles of the mirrors that have lost a file. Nobody can tell whether it is archived or will return.
     *
     * @param sent the offsets up to which the results of the topic have been sent
     */
    List<Obstacle> obstaclesOfLostFiles(String topic, Map<TopicPartition, Long> sent) {
        return review.graph().writersOf(topic).stream()
                .flatMap(source -> Stream.ofNullable(comparisons.get(source))
                        .filter(comparison -> comparison.hasPassedGoneRecord(sent))
                        .flatMap(comparison -> comparison.lostFile().stream())
                        .map(file -> new Obstacle(
                                source.toString(),
                                "it has lost " + file + ", whose results would be sent again if the file returned;"
                                        + " put it back, or declare the files a feed if old ones are archived",
                                true)))
                .toList();
    }

    /** Returns the obstacle of a source that reads its table again for a new column, although the user has not asked for that. */
    Optional<Obstacle> obstacleOf(Part source, Restarts.NewColumn column) {
        Optional<String> left = Optional.ofNullable(comparisons.get(source)).flatMap(column.rows()::after);
        if (left.isPresent()) {
            String reason = "some of its rows have no column for " + left.get() + ", and its table cannot supply it;"
                    + " declare the field as an Optional, or add @JsonAlias if its column has another name";
            return Optional.of(new Obstacle(source.toString(), reason, false));
        }
        String reason = "it has to read its table again for " + column.field()
                + ", so the present rows would apply to all earlier events";
        return Optional.of(new Obstacle(source.toString(), reason, true))
                .filter(_ -> review.inputKinds()
                        .rows()
                        .contains(column.rows().topic().name()));
    }

    String describe(Part source) {
        OriginComparison comparison = comparisons.get(source);
        return comparison == null ? review.input(source).orElseThrow().input() : comparison.describe();
    }

    void rewrite(String topic, PipelineInstance instance) throws InterruptedException {
        new TopicRewrite(
                        pipeline.topic(topic),
                        comparisonsOf(topic),
                        RowTimes.ofFirstRows(review.inputKinds(), topic),
                        new TopicBookmarks(pipeline, review.removed(Part.Kind.APPLICATION), topic))
                .run(instance);
    }

    private List<OriginComparison> comparisonsOf(String topic) {
        return review.graph().writersOf(topic).stream()
                .flatMap(source -> Stream.ofNullable(comparisons.get(source)))
                .toList();
    }
}
