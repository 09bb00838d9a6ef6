package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import io.splashdam.streams.engine.plan.StartFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the topics and the applications of an instance that has not started, and creates the missing topics. Used by one thread. */
public final class StartChecks {
    private static final Logger log = LoggerFactory.getLogger(StartChecks.class);

    private final PipelineInstance instance;

    private final PartGraph parts;

    private final LogClient logClient;

    public StartChecks(PipelineInstance instance) {
        this.instance = instance;
        this.parts = instance.definition().graph();
        this.logClient = instance.logClient();
    }

    public void warnOfUnusedSettings() {
        PipelineDefinition definition = instance.definition();
        if (parts.applications().isEmpty()) {
            definition.settings().shared().keySet().stream()
                    .filter(key -> !key.equals("application.id") && !key.equals("state.dir"))
                    .filter(key -> !HttpServers.SETTINGS.contains(key)
                            && !definition.clientSettings().containsKey(key))
                    .forEach(key -> log.warn(
                            "{} has no effect without an application; the settings of a connector begin with"
                                    + " source.NAME. or sink.NAME.",
                            key));
        }
    }

    /** Returns what a start would do. Changes nothing. */
    public PipelinePlan plan() {
        return PlanPreview.of(instance, previews());
    }

    /** Adds the kept input, the skips, and the refusal for the targets of another log, to a plan. */
    public PipelinePlan complete(PipelinePlan plan) {
        Optional<PipelineException> refusal = instance.logCopy().refusal();
        Recalculation recalculation = refusal.isPresent() ? Recalculation.NONE : plan.recalculation();
        return new PipelinePlan(
                plan.applications(),
                plan.states(),
                recalculation,
                plan.isRecalculatedAtStart() && refusal.isEmpty(),
                new InputReport(parts, keptInput(), logClient).describe(recalculation, System.currentTimeMillis()),
                instance.paused().skips(),
                refusal.isPresent() ? refusal.get() : plan.refusal());
    }

    /** Returns the ids of the applications whose topologies do not match their state, or that seem renamed. Changes nothing. */
    public Set<String> conflicts() {
        Map<String, Integer> planned = partitionCounts(TopicPlan.creatableTopics(parts, logClient));
        Stream<String> changed = instance.apps().stream()
                .filter(app -> app.preview(planned).hasConflicts())
                .map(ManagedApplication::id);
        return Stream.concat(changed, new RenameCheck(parts, logClient).renamed())
                .collect(Collectors.toSet());
    }

    /** Explains why topologies do not match their state. Returns an empty text if they do, or if that is unknown. */
    public String explainConflicts() {
        try {
            return PlanPreview.explainConflicts(parts, previews(), PipelineRemedies.recalculate(false));
        } catch (RuntimeException e) {
            // The next start reports this failure.
            log.debug("The state cannot be compared with the topologies", e);
            return "";
        }
    }

    /** Runs all checks, and then creates the missing topics. A refusal leaves the log unchanged. */
    void checkAndCreateTopics(boolean isService) {
        create(check(isService, false));
    }

    /** Runs the checks of a service whose results do not depend on how the running version stops. Changes nothing. */
    void checkEarly() {
        var _ = check(true, true);
    }

    /** Returns the missing topics. */
    private List<TopicDefinition> check(boolean isService, boolean isEarly) {
        List<TopicDefinition> missing = TopicPlan.missingTopics(parts, logClient);
        if (!parts.plugins().isEmpty()) {
            // Unlike our own sources, plugins do not notice that an unfinished reset has emptied their topics.
            new StoredApplication(logClient, parts.id()).expectNothingPending();
        }
        try {
            instance.apps().forEach(app -> app.check(partitionCounts(missing), isEarly));
        } catch (StartFailure e) {
            if (e.kind() == StartFailure.Kind.CHANGED_STATE) {
                PlanPreview.throwConflicts(parts, previews(), PipelineRemedies.recalculate(isService));
            }
            throw e;
        }
        new RenameCheck(parts, logClient).verify();
        return missing;
    }

    /** Creates the missing topics as a start would. */
    public void createMissingTopics() {
        create(TopicPlan.missingTopics(parts, logClient));
    }

    private List<StartPreview> previews() {
        Map<String, Integer> planned = partitionCounts(TopicPlan.missingTopics(parts, logClient));
        new RenameCheck(parts, logClient).verify();
        return instance.apps().stream().map(app -> app.preview(planned)).toList();
    }

    /** Joined topics either all have a number of partitions, or all get the default of the brokers. */
    private static Map<String, Integer> partitionCounts(List<TopicDefinition> topics) {
        return topics.stream()
                .collect(Collectors.toMap(TopicDefinition::name, topic -> Math.max(1, topic.partitions())));
    }

    private void create(List<TopicDefinition> missing) {
        instance.records().create();
        KeptInput kept = keptInput();
        kept.beforeCreating(missing, System.currentTimeMillis());
        for (TopicDefinition topic : missing) {
            Map<String, String> settings = kept.brokers().forNewTopic(LogClient.forEventTimes(topic.settings()));
            Map<String, String> required = new TopicRetention(parts).required(topic.name(), settings);
            Map<String, String> granted =
                    logClient.createTopicIfAbsent(topic.name(), topic.partitions(), settings, required);
            kept.afterCreating(topic.name(), settings, granted);
            if (kept.brokers().shortensHistory(topic.settings())) {
                log.warn(
                        "Topic {} is compacted after {} ms, because of log.cleaner.max.compaction.lag.ms of the brokers."
                                + " A recalculation lacks the earlier versions of its rows from then on",
                        topic.name(),
                        kept.brokers().maxCompactionLagMs());
            }
            // An embedded broker logs it itself.
            if (logClient.host() == null) {
                log.info("Created topic {} with partitions={}", topic.name(), logClient.partitionCount(topic.name()));
            }
        }
        kept.apply(System.currentTimeMillis());
        new InputReport(parts, kept, logClient).findings().forEach(finding -> log.warn("{}", finding));
    }

    private KeptInput keptInput() {
        return new KeptInput(parts, instance.definition().settings().keepInput(), logClient);
    }
}
