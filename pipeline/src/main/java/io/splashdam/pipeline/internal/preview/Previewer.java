package io.splashdam.pipeline.internal.preview;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.pipeline.internal.task.SinkDecoder;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Takes the steps of a preview. Used once, by one thread. */
public final class Previewer {
    private final PipelineDefinition definition;
    private final LiveLog live;
    private final PreviewRequest request;
    private final Watch watch;
    private final List<String> notes = new ArrayList<>();

    /** @param signals lets another thread stop the preview */
    public Previewer(PipelineDefinition definition, LiveLog live, PreviewRequest request, RunSignals signals) {
        this.definition = definition;
        this.live = live;
        this.request = request;
        this.watch = new Watch(request.progress(), signals);
    }

    public Preview run() throws InterruptedException {
        Path path = Objects.requireNonNullElseGet(request.directory(), () -> Path.of(definition.id() + "-preview"));
        try {
            PreviewPlan plan = PreviewPlan.read(definition, live.client(), request.keyFields());
            List<Obstacle> obstacles = new PreviewObstacles(plan, live.client()).find();
            var _ = PreviewObstacles.expectOnly(obstacles, request.allowed());
            try (PreviewDirectory directory = PreviewDirectory.open(path)) {
                Cut cut = new CutReader(plan, live, watch).read();
                notes.addAll(PreviewObstacles.expectOnly(
                        Stream.concat(obstacles.stream(), cut.obstacles().stream())
                                .toList(),
                        request.allowed()));
                notes.addAll(plan.notes());
                noteOtherWriters(plan);
                return run(plan, cut, directory);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new PipelineException(
                    PipelineException.Reason.FAILED,
                    "the preview cannot write its files: " + FailureText.of(e) + "; choose another directory with "
                            + PipelineRemedies.previewDirectory(),
                    e);
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    private Preview run(PreviewPlan plan, Cut cut, PreviewDirectory directory)
            throws IOException, InterruptedException {
        try (var candidate = new Candidate(directory, plan, cut, live.client(), watch, request.startsAgain())) {
            candidate.copyInput(live.client());
            // A nightly run may need its data directory meanwhile.
            live.release();
            PipelineSummary summary = candidate.replay();
            summary.applications().forEach(this::noteLostRecords);
            notes.addAll(candidate.notes());
            if (candidate.continues()) {
                notes.add(
                        "this preview continues an earlier one; if a library, or a file or variable that a function reads, has changed since, use "
                                + PipelineRemedies.previewOfAll());
            }

            var decoder = new SinkDecoder(candidate.registrySettings());
            List<Preview.Topic> topics = new ArrayList<>();
            for (ResultTopic topic : plan.results()) {
                var texts = new RecordTexts(plan.graph().formatsOf(topic.name()), decoder);
                var original = new InputTopic(new Cluster(live.client()), definition.id(), topic.name());
                Sides sides = Sides.of(topic, cut.results().get(topic.name()), original, candidate.log(), texts);
                topics.add(compare(topic, sides, new Differences(topic, texts, request.changes()), directory.replay()));
            }
            topics.forEach(this::noteUncompared);
            long replayed = summary.applications().stream()
                    .mapToLong(PipelineSummary.Counts::read)
                    .sum();
            return new Preview(List.copyOf(topics), List.copyOf(notes), replayed, candidate.continues());
        }
    }

    /** The live version follows the order that such a writer announces, but the copy has no announcements. */
    private void noteOtherWriters(PreviewPlan plan) {
        Set<String> own = new HashSet<>(plan.applicationIds());
        own.addAll(plan.formerIds());
        TopologyOutline.announcedOutputs(
                        live.client(),
                        (writer, topic) ->
                                !own.contains(writer) && plan.inputs().contains(topic))
                .keySet()
                .forEach(writer -> notes.add("application " + writer
                        + " writes some of the input. A preview orders its records like those of a producer,"
                        + " so results that depend on their order may differ for this reason alone"));
    }

    private void noteLostRecords(PipelineSummary.Counts counts) {
        if (counts.saved() + counts.dropped() > 0) {
            notes.add("the candidate has left out records of app." + counts.name() + ": " + counts.saved()
                    + " set aside as late or bad, " + counts.dropped() + " dropped");
        }
    }

    private void noteUncompared(Preview.Topic topic) {
        if (topic.counts().uncompared() > 0) {
            notes.add("topic " + topic.name()
                    + " may have further differences, because its unsettled and expired results are not compared: "
                    + topic.counts().uncompared());
        }
    }

    private Preview.Topic compare(ResultTopic topic, Sides sides, Differences differences, Path files)
            throws IOException {
        if (!topic.isTable()) {
            try (var events = new EventComparison(sides, differences, files)) {
                return differences.report(events.compare(watch));
            }
        }
        try (var rows = new RowComparison(sides, differences, files)) {
            Preview.Counts counts = rows.compare(watch);
            if (!topic.keyFields().isEmpty() && !rows.hasNamedRows() && counts.candidate() > 0) {
                notes.add("topic " + topic.name()
                        + " is compared by the keys of its records, because no value has the fields "
                        + topic.keyFields());
            }
            return differences.report(counts);
        }
    }
}
