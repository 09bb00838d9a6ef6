package io.splashdam.pipeline;

import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.command.Program;
import io.splashdam.pipeline.internal.command.ProgramCommands;
import io.splashdam.pipeline.internal.fingerprint.CodeFingerprint;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.graph.RecalculationKeys;
import io.splashdam.pipeline.internal.lifecycle.PipelineRun;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.streams.Application;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the parts of a {@link Pipeline}, which has an example. The order of the calls does not affect the results.
 * No argument may be null. Not thread-safe.
 *
 * <p>These rules decide whether the code of an application has changed:
 *
 * <ul>
 *   <li>Your code is the jar or folder that builds the topology, other folders of the class path, and jars whose
 *       packages begin with the same two names, such as {@code org.example}.
 *   <li>Concurrent collections, {@code volatile} fields and fields that a function assigns are not compared. If a
 *       function changes a mutable map, list, set or array, none of that kind is compared. Use {@code Map.of} or
 *       {@code Map.copyOf} for parameters.
 *   <li>A function that captures the time of the start or a random number counts as changed in each run. Keep such a
 *       value in a static field with an initializer.
 *   <li>Another version of the compiler can count as a change.
 * </ul>
 *
 * <p>A renamed source with another topic or other settings is a new source, which warns if its topic has records. A new
 * application is refused if it would repeat the results of a former one. A renamed pipeline is refused if its source
 * would write the same events again.
 *
 * <p>A sink takes the types of new columns from the declared class. Otherwise it uses the class of the serde with which
 * this pipeline writes the topic: a {@code JsonSerde}, or for keys one of Kafka's {@code Serdes}. Its last choice is
 * the class in {@code withTypes} that has exactly the fields of the value. It guesses the type of a field that is an
 * {@code Object} or has {@code @JsonSerialize}, but not that of a time with {@code @JsonFormat}.
 *
 * <ul>
 *   <li>PostgreSQL rejects the character 0. A {@code text} column keeps the nanoseconds, the offset and the zone of a
 *       time.
 *   <li>An {@code Optional} has the type of its content. A sealed interface gets the column {@code @type} and the
 *       columns of all its members. If your own table lacks {@code @type}, the sink omits that field.
 *   <li>A key names its row by its value: the enum {@code "PAID"} loses its quotes, and the bytes of
 *       {@code Serdes.Long()} become a number. With {@code withTypes}, declare the enum too, and set {@code key.class}
 *       if the topology changes the key to a number.
 *   <li>{@code Consumed.of(Status.class, Row.class)} reads an enum or a time with or without quotes, so the keys of an
 *       application match those of a file.
 * </ul>
 *
 * <p>{@code set(key, value)} takes all keys of a pipeline except those for the broker. The key {@code console} requires
 * {@code splashdam-console}. An embedded broker has only one console, which stays open until the broker is closed.
 * Plugins of Kafka Connect need the jars in the archive's {@code lib} on the class path. They open a loopback listener
 * on an embedded broker.
 *
 * <p>The comparison of the code covers operators, topics and windows, and the files, tables, formats, keys and columns of connectors.
 * It also covers default serdes and extractors, exception handlers, the dead letter topic, {@code processing.order} and
 * {@code custom.*}. It misses the contents of library objects, such as a {@code Path} or an {@code ObjectMapper}, and any edit in
 * JShell.
 *
 * <p>A renamed source continues if it keeps its topic and settings. Otherwise the start asks, and names what a recalculation would
 * lose. {@code accept} declares that the source reads other input. A renamed sink starts from the beginning, unless it cannot take
 * results back. A renamed application continues under its former id if its code and settings are the same, and it has no
 * {@code application.id} of its own. To rename and edit an application, run the pipeline between the two steps, or set
 * {@code app.NAME.application.id}. A removed application leaves its group and internal topics behind, and a removed sink leaves its
 * target.
 *
 * <p>The fields of a class get these types in Parquet, PostgreSQL and SQLite, in this order:
 *
 * <ul>
 *   <li>{@code boolean}: {@code boolean}, {@code boolean}, {@code BOOLEAN}
 *   <li>{@code byte}, {@code short} and {@code int}: {@code int}, {@code int}, {@code INT}
 *   <li>{@code long}: {@code long}, {@code bigint}, {@code BIGINT}
 *   <li>{@code float}: {@code float}, {@code real}, {@code REAL}
 *   <li>{@code double}: {@code double}, {@code double precision}, {@code DOUBLE PRECISION}
 *   <li>{@code BigDecimal}: {@code decimal(38,18)}, {@code numeric}, {@code NUMERIC}
 *   <li>{@code BigInteger}: {@code decimal(38,0)}, {@code numeric}, {@code NUMERIC}
 *   <li>{@code UUID}: {@code text}, {@code uuid}, {@code TEXT}
 *   <li>{@code byte[]}: {@code bytes}, {@code bytea}, {@code BLOB}
 *   <li>{@code Instant}: {@code timestamptz}, {@code timestamptz}, {@code TIMESTAMPTZ TEXT}
 *   <li>{@code LocalDateTime}, {@code LocalDate} and {@code LocalTime}: {@code timestamp}, {@code date} and {@code time}, but
 *       {@code TEXT} in SQLite
 *   <li>{@code String}, {@code char}, enums, {@code OffsetDateTime}, {@code ZonedDateTime}, {@code Duration} and other times:
 *       {@code text}, {@code text}, {@code TEXT}
 *   <li>records, lists, sets, maps and arrays: {@code json}, {@code jsonb}, {@code TEXT}
 * </ul>
 */
public final class PipelineBuilder {
    private static final Logger log = LoggerFactory.getLogger(Pipeline.class);
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Map<String, String> keys = new TreeMap<>();
    private final Map<String, Object> objects = new LinkedHashMap<>();
    private final List<ConnectorDefinition> connectors = new ArrayList<>();
    private boolean hasConnectors = true;

    private @Nullable Service service;

    /** Starts what a program offers beside its pipeline, such as an HTTP API that queries the stores. */
    @FunctionalInterface
    public interface Service {
        /**
         * Starts the service, and returns without waiting for its end.
         *
         * @param pipeline is running, and its stores can be queried
         * @return what is closed before the pipeline stops, or null
         * @throws Exception stops the pipeline, and is reported as its failure
         */
        @Nullable
        AutoCloseable start(Pipeline pipeline) throws Exception;
    }

    PipelineBuilder(Map<String, String> initial) {
        keys.putAll(initial);
    }

    /** Adds a source that writes a topic. Its progress is stored under the name of the topic. */
    public PipelineBuilder source(String topic, SourceConnector source) {
        if (hasConnector(topic)) {
            throw PipelineSettings.usage("topic " + topic + " has two sources; give the new one a name for its"
                    + " progress: source(NAME, \"" + topic + "\", …)");
        }
        return source(topic, topic, source);
    }

    /** Adds one of several sources of a topic. Its progress is stored under {@code name}. */
    public PipelineBuilder source(String name, String topic, SourceConnector source) {
        return source(name, topic, source, ConnectSettings.defaults());
    }

    /** Adds a source with settings. Its progress is stored under {@code name}. */
    public PipelineBuilder source(String name, String topic, SourceConnector source, ConnectSettings settings) {
        connectors.add(new ConnectorDefinition(name, List.of(topic), Objects.requireNonNull(source), null, settings));
        return this;
    }

    /** Adds an application. Its {@code application.id} is the id of the pipeline, a hyphen and {@code name}, with {@code .app} if a sink has that name. */
    public PipelineBuilder application(String name, Topology topology) {
        String key = "app." + name + ".class";
        if (keys.containsKey(key) || !name.matches("[\\w-]+")) {
            throw PipelineSettings.usage(
                    "application " + name + ": expected a unique name of letters, digits, _ and -");
        }
        return set(key, (Application) config -> topology);
    }

    /** Adds an application whose topology {@code definition} adds to a new builder. */
    public PipelineBuilder application(String name, Consumer<StreamsBuilder> definition) {
        StreamsBuilder builder = new StreamsBuilder();
        definition.accept(builder);
        Topology topology = builder.build();
        CodeFingerprint.addDefinition(topology, definition);
        return application(name, topology);
    }

    /**
     * Adds a sink that reads a topic. Its progress is stored under the name {@code TOPIC-sink}. It takes the classes of
     * keys and values from the serdes of the applications that write the topic.
     */
    public PipelineBuilder sink(String topic, SinkConnector sink) {
        return onlySink(topic, sink, ConnectSettings.defaults());
    }

    /** Adds a sink like {@link #sink(String, SinkConnector)}, whose columns get the types of a class's fields. */
    public PipelineBuilder sink(String topic, SinkConnector sink, Class<?> values) {
        return onlySink(topic, sink, ConnectSettings.defaults().withClasses(null, values));
    }

    /** Adds a sink with the classes of its keys and values, as {@code Consumed.of} takes them. */
    public PipelineBuilder sink(String topic, SinkConnector sink, Class<?> keys, Class<?> values) {
        return onlySink(topic, sink, ConnectSettings.defaults().withClasses(keys, values));
    }

    private PipelineBuilder onlySink(String topic, SinkConnector sink, ConnectSettings settings) {
        if (hasConnector(topic + "-sink")) {
            throw PipelineSettings.usage("topic " + topic + " has two sinks; give the new one a name for its"
                    + " progress: sink(NAME, \"" + topic + "\", …)");
        }
        return sink(topic + "-sink", List.of(topic), sink, settings);
    }

    /** Adds one of several sinks of a topic. Its progress is stored under {@code name}. */
    public PipelineBuilder sink(String name, String topic, SinkConnector sink) {
        return sink(name, List.of(topic), sink, ConnectSettings.defaults());
    }

    /** Adds one of several sinks of a topic, with the class of its values. */
    public PipelineBuilder sink(String name, String topic, SinkConnector sink, Class<?> values) {
        return sink(name, List.of(topic), sink, ConnectSettings.defaults().withClasses(null, values));
    }

    /** Adds a sink with settings. Its progress is stored under {@code name}. */
    public PipelineBuilder sink(String name, List<String> topics, SinkConnector sink, ConnectSettings settings) {
        connectors.add(
                new ConnectorDefinition(name, List.copyOf(topics), null, Objects.requireNonNull(sink), settings));
        return this;
    }

    private boolean hasConnector(String name) {
        return connectors.stream().anyMatch(each -> each.name().equals(name));
    }

    /**
     * Declares a topic. New topics that are joined with it or derived from it get as many partitions.
     *
     * <p>Without a declaration, a new topic gets as many partitions as a topic with which it is joined, or as the inputs of its
     * writers, or else {@code num.partitions} of the brokers. A topic between applications gets one partition if its readers keep
     * their state in one task. With {@code create.missing.topics=false}, not even the outputs of an application are created.
     *
     * <p>The retention of a new topic depends on its use, unless you declare a retention or a {@code cleanup.policy}:
     *
     * <ul>
     *   <li>A topic that sources or producers write is kept for {@code keep.input}, or forever. If it is a table, it is then compacted
     *       instead of deleted.
     *   <li>The events that an application writes are kept for the retention of the brokers, from the time of writing. Before a sink
     *       that cannot take them back, they are kept like an input.
     *   <li>A table that an application writes is compacted after seven days. It is kept forever if it has versions or event times, or
     *       if a stream or a sink reads it too.
     * </ul>
     *
     * <p>Despite a declared retention, a topic keeps the last row of each key if a store is restored from it, or if its source
     * compares a table. A compacted topic refuses records without a key. If the brokers have a
     * {@code log.cleaner.max.compaction.lag.ms}, a table is compacted after that time at the latest. A recalculation then lacks
     * earlier versions of its rows.
     */
    public PipelineBuilder topic(String name, int partitions) {
        return set("topic." + name + ".partitions", partitions);
    }

    /** Declares a topic with settings, such as {@code retention.ms} or {@code replication.factor}. */
    public PipelineBuilder topic(String name, int partitions, Map<String, ?> settings) {
        settings.forEach((key, value) -> set("topic." + name + "." + key, value));
        return topic(name, partitions);
    }

    /**
     * Limits how long the log keeps the input. Without this call, the topics that the pipeline creates for sources and producers
     * keep all records, so that a recalculation can replay them. With it, older events are deleted, even if they are unread, and a
     * table loses the older versions of its rows.
     *
     * <p>Each start applies the present limit, or its absence, to the input topics that the pipeline has created. Settings that are
     * {@linkplain #topic(String, int, Map) declared} for a topic take precedence. The key is {@code keep.input}.
     */
    public PipelineBuilder keepInput(Duration time) {
        return set(PipelineSettings.KEEP_INPUT, time.toString());
    }

    /**
     * Sets any key of a pipeline file (docs/guides/pipelines.md), such as {@code num.stream.threads} for all applications, or
     * {@code app.NAME.num.stream.threads} for one. Settings of applications may be objects, such as a serde. Keys such as
     * {@code source.NAME.errors.tolerance} override the {@link ConnectSettings} of a connector.
     *
     * <p>The key {@code bootstrap.servers} means {@code bootstrap}, and the variable {@code SPLASHDAM_BOOTSTRAP} has no effect. With
     * {@code console=auto}, the console listens on 127.0.0.1:9644, or else on a free port. That is the default for the command
     * {@code serve}, unless {@code http} has that port. With {@code bootstrap}, the console shows only this process.
     */
    public PipelineBuilder set(String key, Object value) {
        keys.put(key, value instanceof Class<?> type ? type.getName() : value.toString());
        objects.put(key, value instanceof Class<?> type && key.matches("app\\.[^.]+\\.class") ? type.getName() : value);
        return this;
    }

    /**
     * Lets each bounded run {@linkplain Pipeline#recalculate() recalculate} the results that an edit has made outdated, and once
     * more if records were late. Without this call, a changed function applies only to new records. A service never recalculates
     * by itself, because that can take days; start it with {@code serve --recalculate}.
     *
     * @param allowed the names of the {@linkplain Recalculation.Obstacle obstacles} to allow each time, such as {@code app.geocode}
     */
    public PipelineBuilder recalculateOnChange(String... allowed) {
        set(RecalculationKeys.ON_CHANGE, true);
        return allowed.length == 0 ? this : set(RecalculationKeys.ALLOW, String.join(",", allowed));
    }

    /**
     * Declares a version of what the applications use besides their own classes, such as a library, a resource or a variable of
     * the environment. Another text counts as a change of the code.
     */
    public PipelineBuilder version(String text) {
        return set(RecalculationKeys.VERSION, text);
    }

    /**
     * Sets code that is called when the command {@code serve} or {@link Pipeline#serve} has started the pipeline. The other commands
     * do not call it.
     *
     * <pre>{@code
     * .whileServing(pipeline -> {
     *     HttpServer api = startApi(pipeline.app("sums"));
     *     return () -> api.stop(0);
     * })
     * .main(args);
     * }</pre>
     */
    public PipelineBuilder whileServing(Service service) {
        this.service = Objects.requireNonNull(service);
        return this;
    }

    /** Leaves out all sources and sinks, so that a test can write and read their topics. A start creates the topics. */
    public PipelineBuilder withoutConnectors() {
        hasConnectors = false;
        return this;
    }

    /**
     * Makes this pipeline a program with a command line. Without arguments, it opens a broker in the directory {@code ID-data},
     * processes all new input, and prints a summary. Windows whose end the input has not reached stay open for the next run.
     *
     * <p>The other commands are {@code serve}, {@code plan}, {@code preview}, {@code recalculate}, {@code accept}, {@code print}, {@code savepoint}, {@code rollback} and {@code rescale}.
     * {@code --bootstrap} selects a cluster, and {@code --help} lists all options. Options take precedence over {@link #set}.
     *
     * <p>This method returns only after it has processed all input, so that the caller can use the results. In all other cases,
     * it <b>ends the process</b> with the exit code of {@link #execute}.
     */
    public void main(String... args) {
        new ProgramCommands(program(STACK.getCallerClass()), System.out, System.err).executeOrExit(args);
    }

    /**
     * Runs a command like {@link #main}, but returns the exit code. While the pipeline runs, SIGTERM and SIGINT stop it.
     *
     * @param out receives results, such as the summary
     * @param err receives progress and failures
     * @return 0 for success, 1 for a failure, 2 for invalid usage, 3 if something was not found, 4 if the cluster is
     *     unreachable, and 5 for a conflict
     */
    public int execute(PrintStream out, PrintStream err, String... args) {
        return new ProgramCommands(program(STACK.getCallerClass()), out, err).execute(args);
    }

    /** Returns the internal side of this object, for Splashdam's own modules. The result is not part of the public API. */
    public <T> T unwrap(Class<T> type) {
        return type.cast(program(STACK.getCallerClass()));
    }

    private Program program(Class<?> caller) {
        return new Program(
                caller,
                Map.copyOf(keys),
                (all, settings) -> {
                    // A value on the command line replaces the object.
                    Map<String, Object> kept = new LinkedHashMap<>(objects);
                    kept.keySet().removeIf(key -> !Objects.equals(keys.get(key), all.get(key)));
                    return define(settings, kept);
                },
                this::addService,
                Pipeline::new);
    }

    /**
     * Returns a new pipeline that has not started. May be called again for the next run.
     *
     * @param connection replaces the keys {@code embedded} and {@code bootstrap}, and is closed with the pipeline
     * @throws PipelineException if the definition is invalid, or a class cannot be loaded
     */
    public Pipeline build(LogConnection connection) {
        Map<String, String> own = new TreeMap<>(keys);
        own.putIfAbsent("console", "off");
        own.keySet().removeAll(Set.of("embedded", "bootstrap", "bootstrap.servers"));
        own.keySet().stream()
                .filter(key -> key.matches("listen|schemas|broker\\..*"))
                .forEach(key -> log.warn("{} has no effect, because the program has opened the broker", key));
        var run =
                new PipelineRun(define(PipelineSettings.of(own, hasConnectors), objects), connection, new RunSignals());
        addService(run);
        return new Pipeline(run);
    }

    private void addService(PipelineRun run) {
        Service code = service;
        if (code != null) {
            run.whileServing(() -> code.start(new Pipeline(run)));
        }
    }

    private PipelineDefinition define(PipelineSettings settings, Map<String, Object> values) {
        PartGraph parts = PipelineDefinition.of(settings, values, connectors).graph();
        return new PipelineDefinition(settings, hasConnectors ? parts : parts.withoutConnectors());
    }
}
