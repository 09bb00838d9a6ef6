package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.RepeatingSource;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.provenance.Reason;
import io.splashdam.pipeline.internal.remedy.EditText;
import io.splashdam.pipeline.internal.reread.Origin;
import io.splashdam.pipeline.internal.runtime.InputKinds;
import io.splashdam.pipeline.internal.task.SourceOffsets;
import io.splashdam.pipeline.internal.task.SourceOffsets.Committed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the log, and asks the sources and sinks, to make a {@link Review}. It changes nothing. Used by one thread. */
final class ReviewReader {
    private static final Logger log = LoggerFactory.getLogger(ReviewReader.class);

    private final StoredPipeline pipeline;
    private final PartGraph graph;
    private final InputKinds inputKinds;
    private final Map<String, Provenance> stored;
    private final Map<String, Committed> committed;
    private final Map<Part, Boolean> progress = new HashMap<>();

    private ReviewReader(StoredPipeline pipeline, Map<String, Provenance> stored, Map<String, Committed> committed) {
        this.pipeline = pipeline;
        this.graph = pipeline.request().graph();
        this.inputKinds = new InputKinds(pipeline.definition().graph());
        this.stored = stored;
        this.committed = committed;
    }

    static Review read(StoredPipeline pipeline, Fingerprints fingerprints) {
        PartGraph graph = pipeline.request().graph();
        Metadata metadata = pipeline.records().read();
        Map<String, Provenance> stored = metadata.all(Provenance.TYPE);
        Map<String, TargetReplacement.Due> due = metadata.all(TargetReplacement.TYPE);
        Map<String, String> topicsBySource = graph.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .collect(Collectors.toMap(ConnectorDefinition::name, ConnectorDefinition::topic));
        var reader = new ReviewReader(
                pipeline, stored, SourceOffsets.committed(pipeline.logClient(), metadata, topicsBySource));
        Map<String, PartReview> parts = new HashMap<>();
        graph.parts()
                .forEach(part -> parts.put(part.key(), reader.read(part, fingerprints.of(part), due.get(part.key()))));
        var review = new Review(graph, reader.inputKinds, parts, stored, stored);
        return review.withEntries(Versions.compare(review, pipeline));
    }

    private PartReview read(Part part, String fingerprint, TargetReplacement.@Nullable Due due) {
        Provenance before = stored.get(part.key());
        boolean isTargetRemoved = part.sink() instanceof ReplacingSinkConnector sink
                && before != null
                && before.fingerprint().equals(fingerprint)
                && !new TargetReplacement.Due(fingerprint).equals(due)
                && sink.isTargetRemoved(part.group(graph.id()))
                && hasProgress(part);
        List<Reason> found = new ArrayList<>();
        PartReview.Source source = part.source() == null ? null : readSource((ConnectorDefinition) part, found);
        return new PartReview(fingerprint, hasProgress(part), due, isTargetRemoved, source, found);
    }

    private PartReview.Source readSource(ConnectorDefinition part, List<Reason> found) {
        Committed own = committed(part);
        boolean wouldRepeatItself = wouldRepeatItself(part);
        if (wouldRepeatItself) {
            found.add(new Reason(
                    Cause.CONFLICT,
                    "its topic has been deleted or renamed, so the applications would count its input a second time"));
        }
        InputReview input = null;
        try {
            if (part.source() instanceof RepeatingSource repeating) {
                repeating.repeats(own.offsets()).ifPresent(text -> found.add(new Reason(Cause.KEPT, text)));
            }
            if (part.source() instanceof RereadableSourceConnector rereadable) {
                Origin origin = pipeline.originOf(part);
                input = rereadable.review(origin.context(own.offsets()));
                input.edits().forEach(edit -> found.add(new Reason(Cause.CONFLICT, EditText.finding(edit))));
                if (input.kind() == InputReview.Kind.MIRROR) {
                    new MirroredRows(pipeline.definition().graph(), inputKinds, origin, input, pipeline.topicOf(part))
                            .changes(own)
                            .forEach(text -> found.add(new Reason(Cause.NEWER_ROWS, text)));
                }
            }
        } catch (IOException e) {
            // The source reports this when it is opened. Until then, its topic counts as the only copy.
            log.debug("The input of {} cannot be reviewed", part, e);
        }
        return new PartReview.Source(own, input, wouldRepeatItself);
    }

    private boolean wouldRepeatItself(ConnectorDefinition source) {
        return committed(source).hasLostTopic()
                && !pipeline.definition().graph().isOnlyTable(source.topic())
                && stored.values().stream().noneMatch(entry -> entry.has(Cause.UNFINISHED))
                && graph.downstream(source).stream()
                        .filter(Part::isApplication)
                        .anyMatch(each -> hasProgress(each) || hasOutput(each));
    }

    private Committed committed(Part source) {
        return Objects.requireNonNull(committed.get(source.id()));
    }

    private boolean hasProgress(Part part) {
        return progress.computeIfAbsent(part, _ -> {
            if (part.isSource()) {
                return part.source() == null
                        ? hasOutput(part)
                        : !committed(part).offsets().isEmpty();
            }
            return pipeline.logClient().latestCommittedOffsets(part.group(graph.id())).values().stream()
                    .anyMatch(offset -> offset > 0);
        });
    }

    private boolean hasOutput(Part part) {
        return part.outputs().stream().anyMatch(pipeline.logClient()::hasRecords);
    }
}
