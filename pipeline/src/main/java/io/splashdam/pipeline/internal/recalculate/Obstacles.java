package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Finds what stands in the way of a {@link RecalculationPlan}. It reads the log, and changes nothing. Used by one thread. */
final class Obstacles {
    private final RecalculationPlan plan;
    private final Review review;
    private final StoredPipeline pipeline;
    private final Restarts restarts;
    private final Cluster cluster;
    private final Set<String> renewed;
    private final Set<Obstacle> found = new LinkedHashSet<>();

    private Obstacles(RecalculationPlan plan) {
        this.plan = plan;
        this.review = plan.review;
        this.pipeline = plan.pipeline;
        this.restarts = plan.restarts();
        this.cluster = pipeline.cluster();
        this.renewed = restarts.renewedTopics();
    }

    static Set<Obstacle> of(RecalculationPlan plan) {
        return new Obstacles(plan).find();
    }

    private Set<Obstacle> find() {
        found.addAll(plan.rereads().obstacles());
        found.addAll(plan.effects().obstacles());
        renewed.forEach(this::checkRenewedTopic);
        review.graph().parts(Part::isSource).forEach(this::checkSource);
        plan.parts().forEach(this::checkRestartedPart);
        plan.parts().stream().filter(Part::isApplication).forEach(this::checkFormerInputs);
        checkOtherPrograms();
        return found;
    }

    private void checkRenewedTopic(String topic) {
        History history = new History(pipeline.topic(topic));
        boolean isOfMirrors = review.canBeWrittenAgain(topic);
        if (plan.isInput(topic) && !isOfMirrors) {
            // The origin of a feed may have forgotten the expired records too.
            history.expired()
                    .ifPresent(text -> addTopic(
                            topic, text + ", so the new results would lack those that its origin no longer has"));
        }
        if (!plan.rewritten().contains(topic)) {
            return;
        }
        if (isOfMirrors && history.hasExpired()) {
            addTopic(topic, "its expired records would arrive again, as if they were new");
        }
        plan.rereads().obstacleToRewriting(topic).ifPresent(found::add);
        if (plan.needsItsOrder(topic)) {
            Map<TopicPartition, Long> sent = plan.effects().processedOf(topic);
            found.addAll(plan.rereads().obstaclesToOrder(topic, sent));
            found.addAll(plan.rereads().obstaclesOfLostFiles(topic, sent));
        }
    }

    private void checkSource(Part source) {
        restarts.newColumn(source)
                .flatMap(column -> plan.rereads().obstacleOf(source, column))
                .ifPresent(found::add);
        for (String topic : source.outputs()) {
            if (plan.emptiesItsTopics(source) && cluster.logClient().hasRecords(topic)) {
                String repeated = plan.effects().hasBoundaryIn(topic) ? "; these results would be sent again" : "";
                add(
                        source,
                        "all records of topic " + topic
                                + " would be deleted, and it reads only what its origin still has" + repeated);
            }
            pipeline.wrongPartitions(topic)
                    .filter(text -> !renewed.contains(topic) || plan.rewritten().contains(topic))
                    .ifPresent(text -> found.add(new Obstacle(
                            source.toString(),
                            text + ", and has to keep its records; declare the present number, and use "
                                    + Remedy.rescale("N") + " for more tasks",
                            false)));
        }
    }

    private void checkRestartedPart(Part part) {
        if (restarts.readsAllAgain(part)) {
            for (String topic : part.inputs()) {
                restarts.missingHistory(part, topic)
                        .ifPresent(text -> addTopic(topic, text + ", so the new results would lack some"));
            }
        }
        review.entry(part).shared().stream()
                .filter(topic -> renewed.contains(topic)
                        && !plan.isInput(topic)
                        && cluster.logClient().hasRecords(topic))
                .forEach(topic -> addTopic(topic, "it has records of another writer, which would be lost"));
        if (part instanceof PipelineApplication application) {
            checkApplication(application);
        } else if (part.isSink()) {
            checkSink(part);
        }
    }

    private void checkApplication(PipelineApplication part) {
        if (!plan.hasRunBefore(part)) {
            return;
        }
        if (plan.appliesChangeUnasked(part)) {
            add(
                    part,
                    "its code or settings have changed, and the present version would apply to all earlier records ("
                            + PipelineRemedies.ON_CHANGE + " always allows that)");
        }
        part.outline().calls().forEach(call -> add(part, call + " would be called again for all records"));
        if (part.hasUnknownOutputs()) {
            add(part, "the topics that it chooses for each record would get the results twice");
        }
        part.outline().globalInputs().forEach(this::checkGlobalTable);
        part.outputs().stream()
                .filter(review.graph()::isInLoop)
                .forEach(topic -> addTopic(topic, "it is part of a loop, whose first records would be lost"));
    }

    /** A global table is read before the first event, so a replay cannot repeat the order of its changes. */
    private void checkGlobalTable(String topic) {
        if (renewed.contains(topic) || review.canBeWrittenAgain(topic)) {
            return;
        }
        int changed = pipeline.topic(topic).changedRows();
        if (changed > 0) {
            addTopic(
                    topic,
                    changed + " of its rows have changed, and a global table would apply that to all earlier events");
        }
    }

    private void checkSink(Part sink) {
        Replacement target = restarts.target(sink);
        if (target.kind() == Replacement.Kind.IMPOSSIBLE && plan.hasRunBefore(sink)) {
            found.add(new Obstacle(sink.toString(), target.text(), false));
        } else if (plan.effects().repeats(sink) && plan.hasRunBefore(sink)) {
            add(sink, "it would send the results again, because the offsets of their input are unknown");
        }
    }

    /** The results would lose the history in the topic of a source that has been removed, or that writes another topic now. */
    private void checkFormerInputs(Part application) {
        cluster.topicsReadBy(application.id()).stream()
                .filter(review::isAbandoned)
                .forEach(
                        topic -> addTopic(topic, "nothing reads it any longer, so the results would lose its records"));
    }

    /** Other programs have read the topics that are emptied, or have announced that they write them. */
    private void checkOtherPrograms() {
        if (renewed.isEmpty()) {
            return;
        }
        Set<String> others = pipeline.request().groupsBesides(review.graph().parts());
        review.removed().forEach(part -> others.remove(part.group(review.graph().id())));
        Map<String, Set<String>> announced =
                TopologyOutline.announcedOutputs(cluster.logClient(), (writer, topic) -> renewed.contains(topic));
        for (String group : others) {
            cluster.topicsReadByOther(group).stream()
                    .filter(renewed::contains)
                    .forEach(topic -> addTopic(topic, "group " + group + " would read its records again"));
            announced.getOrDefault(group, Set.of()).stream()
                    .filter(plan.emptied()::contains)
                    .forEach(topic -> addTopic(topic, "the results of application " + group + " would be lost"));
        }
    }

    private void add(Part part, String reason) {
        found.add(new Obstacle(part.toString(), reason, true));
    }

    private void addTopic(String topic, String reason) {
        found.add(new Obstacle("topic." + topic, reason, true));
    }
}
