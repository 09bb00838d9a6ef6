package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.migration.PipelineMigration;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.streams.engine.log.LogClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Lets a renamed application continue (docs/internals/design/recalculation.md). A new application takes the id of a
 * removed one that had the same code, settings and outputs. Its first start records that id under its name, so that it
 * also keeps the id after an edit. A declared id never changes.
 *
 * @param given the definition with the ids that follow from the present names
 */
public record RenamedApplications(PipelineDefinition given) {
    /** Named by the application. */
    private static final RecordType<KeptId> TYPE = RecordType.of("kept-id", KeptId.class);

    /** Is stored as JSON, so the name is part of the format. */
    record KeptId(String id) {}

    /** Applies an action to a migrated pipeline, with an instance that has not started and has the kept ids. */
    public <T> T withInstance(LogClient connection, Function<PipelineInstance, T> action) {
        try (var asGiven = new PipelineInstance(given, connection, new RunSignals())) {
            PipelineMigration.runIfDue(asGiven);
            PipelineDefinition kept = withKeptIds(asGiven.logClient());
            try (var renamed = kept.equals(given) ? null : new PipelineInstance(kept, connection, new RunSignals())) {
                return action.apply(renamed == null ? asGiven : renamed);
            }
        }
    }

    /** Returns the given definition itself unless an application has been renamed. Changes nothing. */
    public PipelineDefinition withKeptIds(LogClient connection) {
        if (given.graph().applications().isEmpty()) {
            return given;
        }
        // A consumer waits for its last fetch when it is closed.
        LogClient logClient = connection.withSettings(Map.of("fetch.max.wait.ms", 10));
        logClient.retain();
        try (logClient) {
            Map<Part, String> ids = keptIds(new PipelineRecords(logClient, given.id()).read(), logClient);
            return ids.isEmpty() ? given : new PipelineDefinition(given.settings(), withIds(ids));
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    private Map<Part, String> keptIds(Metadata stored, LogClient logClient) {
        List<PipelineApplication> undeclared =
                given.graph().applications().stream().filter(this::hasUsualId).toList();
        Map<Part, String> ids = new LinkedHashMap<>();
        undeclared.forEach(each -> stored.get(TYPE, each.name()).ifPresent(kept -> ids.put(each, kept.id())));
        for (PipelineApplication each : undeclared) {
            if (!ids.containsKey(each)
                    && stored.get(Provenance.TYPE, each.key()).isEmpty()) {
                List<String> former = formerIds(each, stored, ids);
                // RenameCheck asks which of several is meant.
                if (former.size() == 1
                        && logClient.latestCommittedOffsets(each.id()).isEmpty()) {
                    ids.put(each, former.getFirst());
                }
            }
        }
        return ids;
    }

    private boolean hasUsualId(PipelineApplication application) {
        String usual = given.settings().app() == null ? given.id() + "-" + application.name() : given.id();
        return List.of(usual, usual + PipelineApplication.BESIDE_SINK).contains(application.id())
                && !given.settings()
                        .apps()
                        .getOrDefault(application.name(), Map.of())
                        .containsKey("application.id");
    }

    /** Returns the ids of the removed applications that did the same as a new one. */
    private List<String> formerIds(PipelineApplication application, Metadata stored, Map<Part, String> ids) {
        Map<String, Provenance> removed = stored.under(Provenance.TYPE, Part.Kind.APPLICATION.keyPrefix());
        given.graph().parts(part -> !part.isSource()).forEach(part -> removed.remove(groupOf(part, ids)));
        removed.values().removeIf(entry -> !entry.writes().equals(application.outputs()));
        if (!removed.isEmpty()) {
            String fingerprint = new Fingerprints(given).of(application);
            removed.values()
                    .removeIf(entry ->
                            fingerprint.equals(Provenance.UNKNOWN) || !fingerprint.equals(entry.fingerprint()));
        }
        return List.copyOf(removed.keySet());
    }

    private String groupOf(Part part, Map<Part, String> ids) {
        return ids.getOrDefault(part, part.group(given.id()));
    }

    private PartGraph withIds(Map<Part, String> ids) {
        ids.forEach((renamed, id) -> {
            for (Part other : given.graph().parts(part -> !part.isSource() && !part.equals(renamed))) {
                if (groupOf(other, ids).equals(id)) {
                    throw new PipelineException(
                            PipelineException.Reason.CONFLICT,
                            renamed + " has kept the id " + id
                                    + " of its former name, so it would share its progress with " + other + "; give "
                                    + other + " another name");
                }
            }
        });
        return given.graph()
                .map(part -> part instanceof PipelineApplication each && ids.containsKey(each)
                        ? new PipelineApplication(
                                each.name(),
                                each.config().with("application.id", groupOf(each, ids)),
                                each.definition())
                        : part);
    }

    /** Adds the ids of a start to its changes. An id belongs to the last name that has used it. */
    void addKeptIds(PartGraph started, Metadata stored) {
        Map<String, String> namesById = started.applications().stream().collect(Collectors.toMap(Part::id, Part::name));
        stored.all(TYPE).forEach((name, kept) -> {
            if (!namesById.getOrDefault(kept.id(), name).equals(name)) {
                stored.delete(TYPE, name);
            }
        });
        given.graph().applications().forEach(each -> namesById.remove(each.id(), each.name()));
        namesById.forEach((id, name) -> stored.put(TYPE, name, new KeptId(id)));
    }
}
