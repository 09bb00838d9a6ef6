package io.splashdam.app.records;

import io.splashdam.app.registry.RegistryOptions;
import io.splashdam.pipeline.internal.command.StoppedBroker;
import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.Notation;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.changes.StoreDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code splashdam stores}, which prints the state stores of an application from their changelogs.
 *
 * <p>The entries are sorted by the bytes of their keys, and bytes that are not text appear after {@code 0x}. With
 * {@code -o json}, each entry is a line as in {@code consume}.
 */
@Command(
        name = "stores",
        description = {
            "List the state stores of an application, or print one of them.",
            "Reads the committed records of the changelog, so the application need not run. Prints the latest value of"
                    + " each key, in the formats of the store's serdes."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam stores --application-id pages --embedded data",
            "  splashdam stores --application-id pages --embedded data counts",
            "  splashdam stores --application-id pages --bootstrap broker:9092 counts --history -o json"
        })
public final class StoresCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "STORE", description = "The store to print (default: list all).")
    private @Nullable String store;

    @Option(names = "--application-id", required = true, paramLabel = "ID", description = "The id of the application.")
    private String applicationId = "";

    @Option(
            names = "--embedded",
            paramLabel = "DIR",
            description = "The data directory of a broker that is not running.")
    private @Nullable Path embedded;

    @Option(names = "--history", description = "Print each change that the changelog still has, with time and offset.")
    private boolean printsHistory;

    @Option(
            names = {"--partition", "-p"},
            paramLabel = "NUMBER",
            description = "Print only this partition.")
    private @Nullable Integer partition;

    @Option(
            names = "--key-format",
            paramLabel = "NOTATION",
            converter = ByteFormat.Converter.class,
            description = "Format of keys: " + ByteFormat.NAMES + ".")
    private @Nullable ByteFormat keyFormat;

    @Option(
            names = "--value-format",
            paramLabel = "NOTATION",
            converter = ByteFormat.Converter.class,
            description = "Format of values.")
    private @Nullable ByteFormat valueFormat;

    @Option(
            names = "--key-window",
            paramLabel = "WINDOW",
            converter = KeyWindow.Converter.class,
            description = KeyWindow.HELP + " For stores without a definition.")
    private @Nullable KeyWindow keyWindow;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private RegistryOptions registry = new RegistryOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** A store for {@code -o json}. */
    record StoreLine(String store, Map<String, String> definition) {}

    /** Creates the command. */
    public StoresCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (store == null
                && (printsHistory
                        || partition != null
                        || keyFormat != null
                        || valueFormat != null
                        || keyWindow != null)) {
            throw CommandFailure.usage("these options require a store", "name one, or remove them to list the stores");
        }
        if (embedded == null) {
            connect.requireListener();
            run(connect, connect.bootstrap());
        } else if (spec != null && spec.commandLine().getParseResult().hasMatchedOption("--bootstrap")) {
            throw CommandFailure.usage("--embedded and --bootstrap exclude each other", "remove one of them");
        } else {
            try (StoppedBroker broker = StoppedBroker.open(embedded, Map.of())) {
                run(broker.connect(), embedded.toString());
            }
        }
        return 0;
    }

    private void run(ConnectOptions broker, String where) throws IOException {
        try (var changelogs = new Changelogs(broker, applicationId, timeout.ms(), terminal.out())) {
            Map<String, StoreDefinition> stores = changelogs.stores();
            if (stores.isEmpty()) {
                throw CommandFailure.notFound(
                        "application '" + applicationId + "' has no stores at " + where,
                        "check the id; in a pipeline, it is PIPELINE-NAME");
            }
            if (store == null) {
                list(stores);
            } else {
                print(
                        changelogs,
                        changelogs.topic(store),
                        new StoreNotations(definition(store, stores), this::withSchemas));
            }
        } catch (KafkaException e) {
            throw KafkaFailures.of(e, "reading the stores of '" + applicationId + "'", where);
        } finally {
            terminal.out().flush();
        }
    }

    private Notation withSchemas(Notation bytes) {
        var schemas = new SchemaNotations(registry, connect, terminal.err());
        if ((embedded == null || registry.isGiven(connect)) && schemas.registry() != null) {
            return schemas.around(bytes, null);
        }
        terminal.err()
                .println("entries with a schema are printed as bytes, because no registry runs here; start the broker"
                        + " with --schemas and connect to it, or add --schemas URL");
        return bytes;
    }

    private void list(Map<String, StoreDefinition> stores) {
        if (output.isJson()) {
            terminal.out()
                    .println(Json.line(stores.entrySet().stream()
                            .map(each ->
                                    new StoreLine(each.getKey(), each.getValue().fields()))
                            .toList()));
            return;
        }
        var table = new Table("STORE", "KIND", "KEYS", "VALUES", "WINDOWS");
        stores.forEach((name, definition) -> table.row(
                name,
                cell(definition, StoreDefinition.KIND)
                        + (definition.get(StoreDefinition.GIVEN_UP).isEmpty() ? "" : ", given up"),
                cell(definition, StoreDefinition.KEYS),
                cell(definition, StoreDefinition.VALUES),
                cell(definition, StoreDefinition.WINDOWS)));
        table.print(terminal.out());
    }

    private static String cell(StoreDefinition definition, String field) {
        return definition.fields().getOrDefault(field, "-");
    }

    private StoreDefinition definition(String name, Map<String, StoreDefinition> stores) {
        StoreDefinition definition = stores.get(name);
        if (definition == null) {
            throw CommandFailure.notFound(
                    "application '" + applicationId + "' has no store '" + name + "'",
                    "it has " + String.join(", ", stores.keySet()));
        }
        return switch (definition.get(StoreDefinition.CHANGELOG)) {
            case StoreDefinition.NONE ->
                throw CommandFailure.notFound(
                        "store '" + name + "' has no changelog", "query the running application, with `serve --http`");
            case StoreDefinition.INPUT ->
                throw CommandFailure.notFound(
                        "store '" + name + "' has its input topic as its changelog",
                        "use `splashdam consume --topic " + definition.get(StoreDefinition.INPUTS) + "`");
            default -> definition;
        };
    }

    private void print(Changelogs changelogs, String topic, StoreNotations notations) throws IOException {
        if (notations.isInternal()) {
            terminal.err().println("the entries of this store have an internal format, and are printed as bytes");
        }
        KeyWindow window = keyWindow != null ? keyWindow.inChangelog() : notations.storeWindow();
        Notation keys = window == null ? notations.keys(keyFormat) : window.around(notations.keys(keyFormat));
        PrintFormat format = format(keys, notations.values(valueFormat));
        var latest = new LatestRecords(notations.isVersioned());
        changelogs.read(topic, partition, (record, out) -> {
            byte[] key = record.key();
            // Stores of windows keep their own times beside the entries.
            if (key != null && (window == null || !StoreShape.isTimeKey(key, 0, key.length))) {
                (printsHistory ? format : latest).write(record, out);
            }
        });
        changelogs.print(latest.sorted(), format);
    }

    private PrintFormat format(Notation keys, Notation values) {
        if (output.isJson()) {
            return new JsonFormat(keys, values);
        }
        String history = String.valueOf(printsHistory);
        return new ConvertingFormat(
                keys,
                values,
                LineFormat.of(Map.of(
                        "print.key",
                        "true",
                        "print.timestamp",
                        history,
                        "print.partition",
                        history,
                        "print.offset",
                        history)));
    }
}
