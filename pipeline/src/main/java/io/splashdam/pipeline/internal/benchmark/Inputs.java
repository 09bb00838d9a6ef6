package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.ConnectorTypes;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.pipeline.RecordPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replaces the sources of a pipeline with generators, and with readers of lookup tables that change nothing. Immutable. */
final class Inputs {
    /** Generators decide themselves when the next batch is due. */
    private static final Map<String, String> OF_GENERATORS = Map.of("poll.interval.ms", "2");

    private final PartGraph graph;
    private final BenchmarkRequest request;
    private final List<ConnectorDefinition> sources = new ArrayList<>();
    private final List<Generator> generators = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, SchemaRecords> schemas = new HashMap<>();

    /** @param original null if only other programs or plugins write the topic */
    private record Input(
            String name, String topic, @Nullable SourceConnector original, ConnectSettings settings) {
        /** A topic may have the name of a sink. */
        ConnectorDefinition with(SourceConnector source, Map<String, String> changes) {
            return new ConnectorDefinition(
                    original == null ? "topic-" + name : name,
                    List.of(topic),
                    source,
                    null,
                    settings.with(Map.of("once", "false")).with(changes));
        }
    }

    /** Reads the samples, or throws an {@link IllegalArgumentException} if the request does not fit the pipeline. */
    Inputs(PartGraph graph, BenchmarkRequest request) {
        this.graph = graph;
        this.request = request;
        List<Input> inputs = inputs();
        checkNames(inputs.stream().map(Input::name).toList());
        RecordPaths paths = graph.paths();
        List<Input> sampled = inputs.stream()
                .filter(each -> request.samples().containsKey(each.name()))
                .toList();
        List<Input> events =
                sampled.stream().filter(each -> !isLookup(each.topic(), paths)).toList();
        List<Input> multiplied = events.isEmpty() ? sampled : events;
        multiply(multiplied);
        inputs.stream()
                .filter(each -> !multiplied.contains(each))
                .forEach(each -> keep(each, isLookup(each.topic(), paths)));
    }

    /** Any writer may fill a lookup table, with or without event times. A stream that passes a join or windows is no such table. */
    private boolean isLookup(String topic, RecordPaths paths) {
        boolean isLookedUp = paths.isLookedUp(topic)
                || !paths.affectedGlobalTopics(topic).isEmpty()
                || paths.isTableBesideStream(topic);
        boolean hasEvents = !paths.isOnlyTable(topic) && (paths.passesJoin(topic) || paths.passesWindows(topic));
        return graph.isOnlyTable(topic) || (isLookedUp && !hasEvents);
    }

    private SchemaRecords schemasOf(Input input) {
        return schemas.computeIfAbsent(input.topic(), topic -> new SchemaRecords(topic, graph));
    }

    /** See {@link SchemaRecords#useSerdesOf}. */
    void useSerdesOf(PipelineInstance instance) {
        schemas.values().forEach(each -> each.useSerdesOf(instance));
    }

    private List<Input> inputs() {
        List<Input> inputs = new ArrayList<>();
        graph.connectors().stream()
                .filter(ConnectorDefinition::isSource)
                .forEach(each -> inputs.add(new Input(each.name(), each.topic(), each.source(), each.settings())));
        unwrittenTopics(graph).forEach(topic -> inputs.add(new Input(topic, topic, null, ConnectSettings.defaults())));
        return inputs;
    }

    /** Returns the topics that applications or sinks read, and that only other programs or plugins write. */
    static Set<String> unwrittenTopics(PartGraph graph) {
        PartGraph withoutPlugins = graph.only(part -> !(part instanceof PluginDefinition));
        Set<String> topics = withoutPlugins.topicsRead();
        topics.removeAll(withoutPlugins.topicsWritten());
        return topics;
    }

    private void checkNames(List<String> names) {
        if (request.samples().isEmpty() || !names.containsAll(request.samples().keySet())) {
            throw new IllegalArgumentException("expected --sample NAME=FILE, where NAME is one of " + names);
        }
        Stream.of(request.keyFields(), request.uniqueFields(), request.timeFields())
                .flatMap(fields -> fields.keySet().stream())
                .filter(name -> !request.samples().containsKey(name))
                .forEach(name -> {
                    throw new IllegalArgumentException(name + " has no sample; add --sample " + name + "=FILE");
                });
    }

    private void multiply(List<Input> inputs) {
        List<Sample> samples = inputs.stream()
                .map(each ->
                        Sample.read(each.name(), reader(each), each.settings().skipsBadRecords()))
                .toList();
        var uniqueValues = new UniqueValues(samples.stream()
                .flatMap(sample -> uniqueFields(sample).stream().flatMap(field -> sample.valuesOf(field).stream()))
                .toList());
        List<Multiplier> multipliers = samples.stream()
                .map(sample -> new Multiplier(
                        sample, request.timeFields().get(sample.name()), uniqueFields(sample), uniqueValues))
                .toList();
        List<Share> shares = Share.of(IntStream.range(0, samples.size())
                .mapToObj(i -> multipliers.get(i).timesMs(samples.get(i)))
                .toList());
        for (int i = 0; i < inputs.size(); i++) {
            Sample sample = samples.get(i);
            Multiplier multiplier = multipliers.get(i);
            var generator = new Generator(inputs.get(i).topic(), multiplier, shares.get(i), schemasOf(inputs.get(i)));
            generators.add(generator);
            sources.add(inputs.get(i).with(generator, OF_GENERATORS));
            notes.add(describe(sample, multiplier.timeField()));
        }
    }

    private List<String> uniqueFields(Sample sample) {
        return request.uniqueFields().getOrDefault(sample.name(), List.of());
    }

    private String describe(Sample sample, String timeField) {
        List<String> unique = uniqueFields(sample);
        return sample.name() + " repeats " + sample.rows().size() + " records"
                + (sample.rows().get(0).record().key() == null ? " without keys" : "")
                + (timeField.isEmpty() ? ". No field has an advancing time" : ", with the present time in " + timeField)
                + (unique.isEmpty()
                        ? ". No field gets new values."
                        : ". New values are in " + String.join(", ", unique) + ".");
    }

    private void keep(Input input, boolean isLookup) {
        if (isLookup) {
            SourceConnector reader = reader(input);
            SchemaRecords records = schemasOf(input);
            SourceConnector rows = records.hasSchema()
                    ? records.tableOf(Sample.readAll(
                            input.name(), reader, input.settings().skipsBadRecords()))
                    : reader;
            sources.add(input.with(rows, Map.of()).once());
            notes.add(input.name() + " is a lookup table, and is read once from " + reader.system() + ".");
        } else {
            notes.add(input.name() + " has no sample, and gets no records.");
        }
    }

    private SourceConnector reader(Input input) {
        ConnectorTypes types = ConnectorTypes.installed();
        Path sample = request.samples().get(input.name());
        if (sample != null) {
            return types.sampleReader(
                    input.original(), sample, request.keyFields().get(input.name()));
        }
        return Optional.ofNullable(input.original())
                .flatMap(types::readOnly)
                .orElseThrow(() -> new IllegalArgumentException("the lookup table " + input.name()
                        + " needs its rows; add --sample " + input.name() + "=FILE"));
    }

    List<ConnectorDefinition> sources() {
        return sources;
    }

    List<Generator> generators() {
        return generators;
    }

    /** Returns a sentence or two about each input. */
    List<String> notes() {
        return notes;
    }
}
