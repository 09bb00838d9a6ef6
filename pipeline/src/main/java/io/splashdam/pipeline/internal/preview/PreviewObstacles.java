package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.recalculate.Fingerprints;
import io.splashdam.pipeline.internal.recalculate.History;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.streams.engine.log.LogClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what a preview would do to other systems, and why its replay would differ for other reasons than the edit. Used by one thread. */
final class PreviewObstacles {
    private final PreviewPlan plan;
    private final Cluster cluster;
    private final Fingerprints fingerprints;
    private final List<Obstacle> found = new ArrayList<>();

    PreviewObstacles(PreviewPlan plan, LogClient live) {
        this.plan = plan;
        this.cluster = new Cluster(live);
        this.fingerprints = new Fingerprints(plan.definition());
    }

    List<Obstacle> find() {
        plan.graph().parts(Part::isSource).forEach(this::checkSource);
        plan.inputs().forEach(this::checkInput);
        plan.graph().applications().forEach(this::checkApplication);
        return found;
    }

    /** Throws a {@link PipelineException} with the obstacles that are not allowed. Returns a note for each allowed one. */
    static List<String> expectOnly(List<Obstacle> found, Set<String> allowed) {
        List<Obstacle> left = found.stream()
                .filter(each -> !each.canBeAllowed() || !allowed.contains(each.name()))
                .distinct()
                .toList();
        if (left.isEmpty()) {
            return found.stream().map(each -> "allowed " + each).distinct().toList();
        }
        List<String> names = found.stream().map(Obstacle::name).distinct().toList();
        throw new PipelineException(
                PipelineException.Reason.CONFLICT,
                "There is no preview, because of:"
                        + left.stream().map(each -> "\n  " + each).collect(Collectors.joining())
                        + (left.stream().allMatch(Obstacle::canBeAllowed)
                                ? "\nTo see one anyway, use " + PipelineRemedies.preview(names)
                                : ""));
    }

    private void checkSource(Part source) {
        if (plan.provenance().isEmpty() || Collections.disjoint(source.outputs(), plan.inputs())) {
            return;
        }
        String live = plan.stored(source).map(Provenance::fingerprint).orElse("new");
        if (!live.equals(Provenance.UNKNOWN) && !live.equals(fingerprints.of(source))) {
            add(
                    source,
                    "it is new or has other settings, but a preview has only the records that the live sources have read");
        }
    }

    private void checkInput(String topic) {
        var input = new InputTopic(cluster, plan.graph().id(), topic);
        List<PipelineApplication> readers = plan.graph().applications().stream()
                .filter(each -> each.inputs().contains(topic))
                .toList();
        var history = new History(input);
        history.expired()
                .or(() -> readers.stream().allMatch(each -> each.needsOnlyLastRows(topic))
                        ? Optional.empty()
                        : history.compacted())
                .ifPresent(text -> addTopic(topic, text + ", so the replay would lack some results"));
        if (input.isBeingRewritten()) {
            found.add(new Obstacle("topic." + topic, "a recalculation rewrites it; let that finish first", false));
        } else if (readers.stream()
                        .anyMatch(each -> each.outline().globalInputs().contains(topic))
                && input.changedRows() > 0) {
            addTopic(topic, "some of its rows have changed, and a global table would apply that to all earlier events");
        }
    }

    private void checkApplication(PipelineApplication part) {
        part.outline().calls().forEach(call -> add(part, call + " would be called again for all records"));
        part.outline()
                .serializersWithOwnRegistry()
                .forEach(type -> add(
                        part,
                        "the program configures " + type
                                + " itself, so it may register schemas; turn its automatic registration off"));
        if (part.outline().hasDelay()) {
            add(part, "it would delay the old results once more, so they may be missing");
        }
        if (part.hasUnknownOutputs()) {
            add(
                    part,
                    "it chooses a topic for each record, and a preview has only the topics that the pipeline declares");
        }
        part.outline().upstreamApplications().stream()
                .filter(id -> !plan.applicationIds().contains(id))
                .forEach(id -> found.add(new Obstacle(
                        part.toString(),
                        "it waits for the commits of " + id + ", which does not run in a preview",
                        false)));
        for (String topic : part.outputs()) {
            boolean isShared = plan.stored(part)
                    .filter(entry -> entry.shared().contains(topic))
                    .isPresent();
            if (isShared || plan.graph().mayHaveInput(topic)) {
                addTopic(topic, "the replay would lack the records of its other writers");
            }
        }
    }

    private void add(Part part, String reason) {
        found.add(new Obstacle(part.toString(), reason, true));
    }

    private void addTopic(String topic, String reason) {
        found.add(new Obstacle("topic." + topic, reason, true));
    }
}
