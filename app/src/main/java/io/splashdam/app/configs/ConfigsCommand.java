package io.splashdam.app.configs;

import io.splashdam.app.configs.ConfigsAdmin.ConfigRow;
import io.splashdam.broker.config.setting.PropertiesText;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam configs}, with the options of Kafka's {@code kafka-configs}. */
@Command(
        name = "configs",
        description = "Show and change settings of topics, brokers, groups, loggers and client metrics.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam configs --describe --topic orders",
            "  splashdam configs --describe --topic orders --all -o json",
            "  splashdam configs --alter --topic orders --add-config"
                    + " retention.ms=86400000,cleanup.policy=[compact,delete]",
            "  splashdam configs --alter --topic orders --delete-config retention.ms",
            "  splashdam configs --alter --broker-defaults --add-config log.retention.ms=86400000 --dry-run",
            "  splashdam configs --alter --entity-type groups --entity-name audit --add-config"
                    + " consumer.session.timeout.ms=50000"
        })
public final class ConfigsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Action action = new Action();

    /** The action; exactly one is required. */
    static final class Action {
        @Option(names = "--describe", description = "Show settings.")
        boolean describe;

        @Option(names = "--alter", description = "Change settings.")
        boolean alter;
    }

    @Option(
            names = "--entity-type",
            paramLabel = "TYPE",
            description = "topics, brokers, groups, broker-loggers or client-metrics.")
    private @Nullable String entityType;

    @Option(names = "--entity-name", paramLabel = "NAME", description = "Name or id of the topic, broker, group etc.")
    private @Nullable String entityName;

    @Option(
            names = {"--entity-default", "--broker-defaults"},
            description = "Use the defaults that apply to all brokers.")
    private boolean entityDefault;

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "NAME",
            description = "Short for --entity-type topics --entity-name NAME.")
    private @Nullable String topic;

    @Option(names = "--broker", paramLabel = "ID", description = "Short for --entity-type brokers --entity-name ID.")
    private @Nullable String broker;

    @Option(names = "--group", paramLabel = "ID", description = "Short for --entity-type groups --entity-name ID.")
    private @Nullable String group;

    @Option(
            names = "--broker-logger",
            paramLabel = "ID",
            description = "Short for --entity-type broker-loggers --entity-name ID.")
    private @Nullable String brokerLogger;

    @Option(
            names = "--client-metrics",
            paramLabel = "NAME",
            description = "Short for --entity-type client-metrics --entity-name NAME.")
    private @Nullable String clientMetrics;

    @Option(names = "--all", description = "Also show inherited settings and defaults.")
    private boolean all;

    @Option(
            names = "--add-config",
            paramLabel = "KEY=VALUE,…",
            description = "Settings to set. Put values with commas in brackets: KEY=[V1,V2].")
    private List<String> added = new ArrayList<>();

    @Option(names = "--add-config-file", paramLabel = "FILE", description = "Properties file with settings to set.")
    private @Nullable Path addedFile;

    @Option(
            names = "--delete-config",
            split = ",",
            paramLabel = "KEY",
            description = "Settings to reset to their defaults.")
    private List<String> deleted = new ArrayList<>();

    @Option(names = "--dry-run", description = "Let the broker validate the change without applying it.")
    private boolean dryRun;

    /** Creates the command. */
    public ConfigsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Map<EntityType, String> named = named();
        EntityType entityType = entity(named);
        String name = entityDefault ? "" : named.getOrDefault(entityType, entityName);
        Map<String, String> settings = action.alter ? settings(name) : Map.of();
        try (Admin client = connect.admin(timeout.ms())) {
            var admin = new ConfigsAdmin(client, connect.bootstrap());
            if (action.alter) {
                alter(admin, entityType, String.valueOf(name), settings);
            } else {
                List<String> names = name == null ? admin.names(entityType) : List.of(name);
                print(names.isEmpty() ? List.of() : admin.describe(entityType, names, all));
            }
        }
        return ExitCode.OK.number();
    }

    private Map<EntityType, String> named() {
        var named = new LinkedHashMap<EntityType, String>();
        putIfGiven(named, EntityType.TOPICS, topic);
        putIfGiven(named, EntityType.BROKERS, broker);
        putIfGiven(named, EntityType.GROUPS, group);
        putIfGiven(named, EntityType.BROKER_LOGGERS, brokerLogger);
        putIfGiven(named, EntityType.CLIENT_METRICS, clientMetrics);
        return named;
    }

    private static void putIfGiven(Map<EntityType, String> named, EntityType entityType, @Nullable String name) {
        if (name != null) {
            named.put(entityType, name);
        }
    }

    private EntityType entity(Map<EntityType, String> named) {
        int ways = named.size() + (entityType == null ? 0 : 1);
        if (ways > 1 || ways == 1 && entityDefault && entityType == null || entityDefault && entityName != null) {
            throw CommandFailure.usage("more than one entity was specified", "specify one per call");
        }
        if (entityType != null) {
            EntityType entity = EntityType.parse(entityType);
            if (entityDefault && entity != EntityType.BROKERS) {
                throw CommandFailure.usage("only brokers have common defaults", "remove --entity-default");
            }
            return entity;
        }
        if (entityDefault) {
            return EntityType.BROKERS;
        }
        return named.keySet().stream()
                .findFirst()
                .orElseThrow(() -> CommandFailure.usage(
                        "no topic, broker or other entity was specified",
                        "add --topic NAME, --broker ID or --entity-type TYPE"));
    }

    private Map<String, String> settings(@Nullable String name) {
        var settings = new LinkedHashMap<String, String>();
        if (addedFile != null) {
            load(addedFile).forEach((key, value) -> settings.put((String) key, (String) value));
        }
        added.forEach(text -> settings.putAll(AddConfigParser.parse(text)));
        if (name == null) {
            throw CommandFailure.usage("--alter requires one entity", "add --entity-name NAME or --entity-default");
        }
        if (settings.isEmpty() && deleted.isEmpty()) {
            throw CommandFailure.usage("nothing to alter", "add --add-config KEY=VALUE or --delete-config KEY");
        }
        for (String key : deleted) {
            if (settings.containsKey(key)) {
                throw CommandFailure.usage(key + " is both set and deleted", "specify it once");
            }
        }
        return settings;
    }

    private static Properties load(Path file) {
        var loaded = new Properties();
        try {
            PropertiesText.load(Files.readString(file), loaded);
        } catch (IOException | IllegalArgumentException e) {
            throw CommandFailure.unreadable(file, e, "check --add-config-file");
        }
        return loaded;
    }

    /**
     * Changes settings, and prints the value of each one before and after the change. The new values are those of the
     * request, because a broker may apply a change shortly after its response.
     */
    private void alter(ConfigsAdmin admin, EntityType entityType, String name, Map<String, String> settings) {
        var before = new LinkedHashMap<String, String>();
        admin.describe(entityType, List.of(name), true).forEach(row -> before.put(row.key(), displayValue(row)));
        admin.alter(entityType, name, settings, deleted, dryRun);
        var changes = new ArrayList<Map<String, Object>>();
        var table = new Table("KEY", "BEFORE", dryRun ? "WOULD-BE" : "NOW");
        for (String key : new TreeSet<>(union(settings.keySet(), deleted))) {
            String now = settings.getOrDefault(key, "(default)");
            String old = before.getOrDefault(key, "(default)");
            table.row(key, old, old.equals("(secret)") ? old : now);
            var change = new LinkedHashMap<String, Object>();
            change.put("key", key);
            change.put("before", before.get(key));
            change.put("now", settings.get(key));
            changes.add(change);
        }
        if (output.isJson()) {
            terminal.out()
                    .println(Json.line(Map.of(
                            "executed", !dryRun, "entity", entityType.singular(), "name", name, "changes", changes)));
        } else {
            table.print(terminal.out());
        }
    }

    private static List<String> union(Iterable<String> some, List<String> others) {
        var union = new ArrayList<>(others);
        some.forEach(union::add);
        return union;
    }

    private void print(List<ConfigRow> rows) {
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("configs", rows)));
            return;
        }
        var table = new Table("ENTITY", "NAME", "KEY", "VALUE", "SOURCE");
        rows.forEach(r -> table.row(
                r.entity(),
                r.name().isEmpty() ? "(default)" : r.name(),
                r.key(),
                displayValue(r),
                r.source() + (r.readOnly() ? ", read only" : "")));
        table.print(terminal.out());
    }

    private static String displayValue(ConfigRow row) {
        return row.sensitive() ? "(secret)" : row.value() == null ? "" : row.value();
    }
}
