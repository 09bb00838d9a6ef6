package io.splashdam.app.schemas;

import static io.splashdam.schemas.client.RegistryClient.segment;

import io.splashdam.app.registry.RegistryOptions;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryRefusal;
import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.client.SchemaVersion;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.SchemaType;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Progress;
import io.splashdam.shell.PropertiesFile;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/**
 * Implements {@code splashdam schemas}.
 *
 * <p>The imports of a Protobuf file are searched in its folder and in those above it. A {@code $ref} is relative to its file, and must
 * stay within that folder or the working directory. Types of Avro come from the .avsc files beside the file. {@code --check} also
 * checks each changed import against its own subject.
 *
 * <p>An import also keeps soft-deleted versions, references, metadata and rules. New schemas never get the id of a skipped schema.
 */
@Command(
        name = "schemas",
        sortOptions = false,
        description = "Register, list, check, delete or import the schemas of a schema registry.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam schemas --register orders-value order.avsc",
            "  splashdam schemas --check orders-value order.proto     # exit code 5 if it is incompatible",
            "  splashdam schemas --list",
            "  splashdam schemas --describe orders-value --schema-version 1",
            "  splashdam schemas --compatibility FULL --subject orders-value",
            "  splashdam schemas --import http://old-registry:8081"
        })
public final class SchemasCommand implements Callable<Integer> {
    private final Terminal terminal;

    @ArgGroup(multiplicity = "1")
    private Action action = new Action();

    /** Exactly one of these is given. */
    static final class Action {
        @Option(
                names = "--register",
                arity = "2",
                paramLabel = "SUBJECT FILE",
                hideParamSyntax = true,
                description =
                        "Add a .avsc, .proto or .json file to a subject. The files that it refers to get their own subjects.")
        String @Nullable [] register;

        @Option(
                names = "--check",
                arity = "2",
                paramLabel = "SUBJECT FILE",
                hideParamSyntax = true,
                description = "Check that the file could be registered, and change nothing.")
        String @Nullable [] check;

        @Option(names = "--list", description = "Show each subject with its latest version.")
        boolean isListing;

        @Option(names = "--describe", paramLabel = "SUBJECT", description = "Show the versions and the latest schema.")
        @Nullable
        String describe;

        @Option(
                names = "--compatibility",
                arity = "0..1",
                paramLabel = "LEVEL",
                description =
                        "Show or set the level: NONE, BACKWARD, FORWARD or FULL, the last three also with _TRANSITIVE.")
        @Nullable
        String compatibility;

        @Option(
                names = "--delete",
                paramLabel = "SUBJECT",
                description = "Soft-delete all versions. Their records stay readable.")
        @Nullable
        String delete;

        @Option(
                names = "--import",
                paramLabel = "URL",
                description = "Copy another registry with its ids, versions and compatibility levels. Can be repeated.")
        @Nullable
        String importUrl;
    }

    @Option(names = "--schema-version", paramLabel = "NUMBER", description = "Describe or delete only this version.")
    private @Nullable Integer version;

    @Option(
            names = "--subject",
            paramLabel = "SUBJECT",
            description = "The subject of --compatibility (default: all without their own level).")
    private @Nullable String subject;

    @Option(
            names = "--import-config",
            paramLabel = "FILE",
            description = "Properties file with the login and the truststore for the registry of --import.")
    private @Nullable Path importConfig;

    @Mixin
    private RegistryOptions registryOptions = new RegistryOptions();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    record Row(String subject, int version, int id, SchemaType format) {
        Row(SchemaVersion schema) {
            this(schema.subject(), schema.version(), schema.id(), schema.type());
        }
    }

    record Description(
            String subject,
            int version,
            int id,
            SchemaType format,
            String compatibility,
            List<Integer> versions,
            List<SchemaVersion.Reference> references,
            String schema) {}

    /** Creates the command. */
    public SchemasCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        expectOnlyWith(
                version,
                "--schema-version",
                action.describe != null || action.delete != null,
                "--describe or --delete");
        expectOnlyWith(subject, "--subject", action.compatibility != null, "--compatibility");
        expectOnlyWith(importConfig, "--import-config", action.importUrl != null, "--import");
        try {
            if (action.register != null) {
                register(action.register[0], SchemaFileReader.read(Path.of(action.register[1])));
            } else if (action.check != null) {
                check(action.check[0], SchemaFileReader.read(Path.of(action.check[1])));
            } else if (action.describe != null) {
                describe(action.describe);
            } else if (action.compatibility != null) {
                compatibility(action.compatibility.toUpperCase(Locale.ROOT));
            } else if (action.delete != null) {
                delete(action.delete);
            } else if (action.importUrl != null) {
                importFrom(action.importUrl);
            } else {
                list();
            }
        } catch (KafkaException e) {
            throw RegistryOptions.failure(e);
        }
        return 0;
    }

    private static void expectOnlyWith(@Nullable Object value, String option, boolean isAllowed, String actions) {
        if (value != null && !isAllowed) {
            throw CommandFailure.usage(option + " requires " + actions, "remove it");
        }
    }

    private RegistryClient registry() {
        return registryOptions.require(connect, timeout.ms());
    }

    private void register(String name, SchemaFiles schema) {
        RegistryClient registry = registry();
        var row = new Row(registry.version(name, registry.request(schema, true), true));
        print(row, "registered " + name + " version " + row.version() + " with id " + row.id());
    }

    /** Checks each import against its own subject, and then the file. */
    private void check(String subject, SchemaFiles schema) {
        RegistryClient registry = registry();
        String name = subject;
        List<String> reasons = List.of();
        for (int count = 1; reasons.isEmpty() && count <= schema.files().size(); count++) {
            var part = new SchemaFiles(schema.type(), schema.files().subList(0, count));
            name = count == schema.files().size() ? subject : part.root().name();
            reasons = incompatibilities(registry, name, part);
        }
        boolean isCompatible = reasons.isEmpty();
        if (isCompatible || output.isJson()) {
            print(Map.of("compatible", isCompatible, "reasons", reasons), "compatible with " + name);
        }
        if (!isCompatible) {
            throw CommandFailure.conflicts("the schema is not compatible with " + name
                    + reasons.stream().map(reason -> "\n  " + reason).collect(Collectors.joining()));
        }
    }

    private static List<String> incompatibilities(RegistryClient registry, String subject, SchemaFiles schema) {
        try {
            String path = "/compatibility/subjects" + segment(subject) + "/versions?verbose=true";
            JsonNode result = registry.send("POST", path, registry.request(schema, false));
            List<String> reasons = result.path("messages")
                    .valueStream()
                    .map(JsonNode::asString)
                    .toList();
            return result.path("is_compatible").asBoolean()
                    ? List.of()
                    : reasons.isEmpty() ? List.of("The registry gives no reason.") : reasons;
        } catch (RegistryRefusal e) {
            if (e.status() != 404) {
                throw e;
            }
        }
        // The subject or an import is new, and a registry can only check a file whose imports it has.
        String level = level(registry, subject);
        ParsedSchema own = schema.parse();
        List<String> reasons = new ArrayList<>();
        registry.versions(subject)
                .limit(level.endsWith("TRANSITIVE") ? Long.MAX_VALUE : 1)
                .forEach(version -> {
                    ParsedSchema old = registry.schema(version.id());
                    reasons.addAll(level.matches("(BACKWARD|FULL).*") ? own.whyCannotRead(old) : List.of());
                    reasons.addAll(level.matches("(FORWARD|FULL).*") ? old.whyCannotRead(own) : List.of());
                });
        return reasons;
    }

    private void list() {
        RegistryClient registry = registry();
        List<Row> rows = registry.send("GET", "/subjects", null)
                .valueStream()
                .map(JsonNode::asString)
                .sorted()
                .map(name -> new Row(registry.version(name, "latest")))
                .toList();
        if (output.isJson()) {
            terminal.out().println(Json.line(rows));
            return;
        }
        var table = new Table("SUBJECT", "VERSION", "ID", "FORMAT");
        rows.forEach(row -> table.row(row.subject(), row.version(), row.id(), row.format()));
        table.print(terminal.out());
    }

    private void describe(String name) {
        RegistryClient registry = registry();
        SchemaVersion shown = registry.version(name, Objects.toString(version, "latest"));
        List<Integer> versions = registry.find("GET", "/subjects" + segment(name) + "/versions", null)
                .valueStream()
                .map(JsonNode::asInt)
                .toList();
        String level = level(registry, name);
        if (output.isJson()) {
            terminal.out()
                    .println(Json.line(new Description(
                            name,
                            shown.version(),
                            shown.id(),
                            shown.type(),
                            level,
                            versions,
                            shown.references(),
                            shown.text())));
            return;
        }
        var table = new Table("SUBJECT", "VERSION", "ID", "FORMAT", "COMPATIBILITY", "VERSIONS", "REFERENCES");
        String references = shown.references().stream()
                .map(each -> each.subject() + ":" + each.version())
                .collect(Collectors.joining(","));
        table.row(name, shown.version(), shown.id(), shown.type(), level, Words.ids(versions), references);
        table.print(terminal.out());
        terminal.out().println("\n" + shown.text().strip());
    }

    private static String level(RegistryClient registry, @Nullable String name) {
        JsonNode own = name == null ? null : registry.find("GET", "/config" + segment(name), null);
        return (own != null && own.hasNonNull("compatibilityLevel") ? own : registry.send("GET", "/config", null))
                .path("compatibilityLevel")
                .asString("");
    }

    private void compatibility(String level) {
        if (!level.matches("|NONE|(BACKWARD|FORWARD|FULL)(_TRANSITIVE)?")) {
            throw CommandFailure.usage(
                    level + " is not a compatibility level",
                    "use one such as BACKWARD, and name a subject with --subject");
        }
        RegistryClient registry = registry();
        if (!level.isEmpty()) {
            registry.send("PUT", "/config" + (subject == null ? "" : segment(subject)), Map.of("compatibility", level));
        }
        String now = level(registry, subject);
        print(Map.of("compatibility", now), now);
    }

    private void delete(String name) {
        JsonNode deleted = registry()
                .send("DELETE", "/subjects" + segment(name) + (version == null ? "" : "/versions/" + version), null);
        List<JsonNode> numbers = deleted.isArray() ? deleted.valueStream().toList() : List.of(deleted);
        output.report(
                terminal,
                "deleted",
                numbers.stream().map(number -> name + " version " + number).toList());
    }

    private void importFrom(String url) {
        Map<String, String> settings =
                importConfig == null ? Map.of() : PropertiesFile.read(importConfig, "check --import-config");
        RegistryCopy.Result result = new RegistryCopy(
                        RegistryOptions.client(url, settings, timeout.ms()), registry(), new Progress(terminal))
                .run();
        print(
                result,
                "imported " + Words.count(result.imported(), "version") + " of "
                        + Words.count(result.subjects(), "subject") + "; " + result.present() + " already present");
        if (!result.skipped().isEmpty()) {
            throw CommandFailure.conflicts(
                    "everything was imported, except:\n  " + String.join("\n  ", result.skipped()));
        }
    }

    private void print(Object json, String line) {
        terminal.out().println(output.isJson() ? Json.line(json) : line);
    }
}
