package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Describes a sub-topology or a sink by the offsets that it commits.
 *
 * @param part {@code app.NAME} or {@code sink.NAME}
 * @param topics the names of its inputs in the log. A repartitioning in memory has no such topic
 * @param merged the repartition topics among them whose records it takes in the order of their logical times
 * @param writers the indexes of the earlier readers that may write these inputs
 */
public record TopicReader(String part, String group, List<String> topics, Set<String> merged, List<Integer> writers) {
    /** Returns the readers of a started pipeline. Writers come first, except within a cycle. */
    public static List<TopicReader> allOf(PipelineRun run) {
        PartGraph parts = run.definition().graph();
        List<KafkaStreams> apps = run.instance().apps();
        List<Stage> stages = Stage.inOrder(parts, apps);
        List<TopicReader> readers = new ArrayList<>();
        for (Stage stage : stages) {
            List<Integer> writers = IntStream.range(0, readers.size())
                    .filter(i -> stages.get(i).writes().stream().anyMatch(stage.reads()))
                    .boxed()
                    .toList();
            KafkaStreams app = stage.app();
            readers.add(
                    app == null
                            ? ofSink(parts, stage, writers)
                            : ofApplication(
                                    parts.applications().get(apps.indexOf(app)),
                                    app.unwrap(Lifecycle.class),
                                    stage,
                                    writers));
        }
        return readers;
    }

    private static TopicReader ofSink(PartGraph parts, Stage stage, List<Integer> writers) {
        List<String> topics = parts.namedTopics().stream().filter(stage.reads()).toList();
        return new TopicReader("sink." + stage.sink(), parts.id() + "-" + stage.sink(), topics, Set.of(), writers);
    }

    private static TopicReader ofApplication(
            PipelineApplication application, Lifecycle app, Stage stage, List<Integer> writers) {
        String id = application.config().applicationId();
        SubTopology part = Objects.requireNonNull(stage.part());
        boolean isOrdered = app.started().planned().order().isOrdered(part.id());
        List<String> topics = new ArrayList<>();
        Set<String> merged = new HashSet<>();
        part.sources().stream().flatMap(source -> source.topics().stream()).forEach(topic -> {
            boolean isRepartition = app.started().topology().isRepartition(topic);
            String name = isRepartition ? ExchangeMode.physical(id, topic) : topic;
            topics.add(name);
            if (isRepartition && isOrdered) {
                merged.add(name);
            }
        });
        return new TopicReader(application.toString(), id, topics, merged, writers);
    }
}
