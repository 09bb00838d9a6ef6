package io.splashdam.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonRawValue;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.registry.Catalog.Version;
import io.splashdam.registry.Change.Decision;
import io.splashdam.schemas.format.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Implements the paths of Confluent's REST API. A handler returns a value for JSON, or a text that is sent as it is. Thread-safe.
 *
 * <p>In the mode IMPORT, each registration names its id and may name its version, and the compatibility is not checked. A new version
 * inherits metadata and rules, unless it has its own or an empty object. A version cannot be deleted while another one refers to it.
 * A schema that is registered again after its permanent deletion gets its old id.
 */
final class Routes {
    private final Replica replica;
    private final List<Route> routes = new ArrayList<>();

    /** Parsed schemas are large, so only one lookup and one comparison have any. */
    private final Lock parserLock = new ReentrantLock(true);

    private final Lock comparisonLock = new ReentrantLock(true);

    private record Route(String method, List<String> pattern, Function<Call, Object> handler) {
        boolean matches(List<String> path) {
            return path.size() == pattern.size()
                    && IntStream.range(0, path.size())
                            .allMatch(i -> pattern.get(i).startsWith("{")
                                    || pattern.get(i).equals(path.get(i)));
        }
    }

    /** Old clients do not know {@code schemaType} and {@code references}, so these are left out if they have their defaults. */
    private record SchemaResponse(
            @Nullable String subject,
            @Nullable Integer version,
            @Nullable Integer id,
            @Nullable SchemaType schemaType,
            @Nullable List<Schema.Reference> references,
            @JsonRawValue @Nullable String metadata,
            @JsonRawValue @Nullable String ruleSet,
            String schema,
            @Nullable Boolean deleted) {}

    private record ConfigResponse(
            Settings.@Nullable Compatibility compatibilityLevel,
            @Nullable Boolean normalize) {
        ConfigResponse(Settings settings) {
            this(settings.compatibility(), settings.normalize());
        }
    }

    Routes(Replica replica) {
        this.replica = replica;
        add("GET", "", call -> Map.of());
        add("GET", "schemas/types", call -> List.of(SchemaType.values()));
        add("GET", "schemas/ids/{id}", this::schemaById);
        add("GET", "schemas/ids/{id}/schema", call -> schemaById(call).schema());
        query(
                "schemas/ids/{id}/subjects",
                (call, catalog) -> call.page(
                        versionsById(call, catalog).map(Version::subject).distinct()));
        query(
                "schemas/ids/{id}/versions",
                (call, catalog) -> call.page(versionsById(call, catalog)
                        .map(version -> Map.of("subject", version.subject(), "version", version.number()))));
        query("schemas", Routes::schemas);

        query("subjects", (call, catalog) -> call.page(subjects(call, catalog)));
        add("POST", "subjects/{subject}", this::lookUp);
        delete("subjects/{subject}", (call, deletion) -> deletion.ofSubject());
        query("subjects/{subject}/versions", Routes::versionNumbers);
        query("subjects/{subject}/metadata", this::latestWithMetadata);
        add("POST", "subjects/{subject}/versions", this::register);
        query("subjects/{subject}/versions/{version}", this::schemaOfVersion);
        query(
                "subjects/{subject}/versions/{version}/schema",
                (call, catalog) -> schemaOfVersion(call, catalog).schema());
        query("subjects/{subject}/versions/{version}/referencedby", Routes::referencedBy);
        delete("subjects/{subject}/versions/{version}", (call, deletion) -> deletion.ofVersion(call.version()));

        add("POST", "compatibility/subjects/{subject}/versions", this::check);
        add("POST", "compatibility/subjects/{subject}/versions/{version}", this::check);
        addSettings("");
        addSettings("/{subject}");
    }

    private void addSettings(String level) {
        query(
                "config" + level,
                (call, catalog) -> new ConfigResponse(
                        new Configuration(catalog, call.subject()).config(call.isSet("defaultToGlobal"))));
        add("PUT", "config" + level, call -> {
            Settings given = call.config();
            configure(call, settings -> settings.setConfig(given));
            return given;
        });
        add("DELETE", "config" + level, call -> new ConfigResponse(configure(call, Configuration::deleteConfig)));
        query(
                "mode" + level,
                (call, catalog) ->
                        modeOf(new Configuration(catalog, call.subject()).mode(call.isSet("defaultToGlobal"))));
        add("PUT", "mode" + level, call -> {
            Settings.Mode mode = call.mode();
            configure(call, settings -> settings.setMode(mode, call.isSet("force")));
            return Map.of("mode", mode);
        });
        add("DELETE", "mode" + level, call -> modeOf(configure(call, settings -> settings.setMode(null, false))));
    }

    private static Object modeOf(Settings settings) {
        return Settings.NONE.withMode(settings.mode());
    }

    private void add(String method, String pattern, Function<Call, Object> handler) {
        routes.add(new Route(method, pattern.isEmpty() ? List.of() : List.of(pattern.split("/", -1)), handler));
    }

    private void query(String pattern, BiFunction<Call, Catalog, Object> query) {
        add("GET", pattern, call -> replica.read(catalog -> query.apply(call, catalog)));
    }

    private <R> void delete(String pattern, BiFunction<Call, Deletion, Decision<R>> decide) {
        add("DELETE", pattern, call -> {
            call.access().requireAdministrator();
            return change(
                    call,
                    catalog -> decide.apply(call, new Deletion(catalog, call.subject(), call.isSet("permanent"))));
        });
    }

    private Settings configure(Call call, Function<Configuration, Decision<Settings>> decide) {
        call.access().requireAdministrator();
        return change(call, catalog -> decide.apply(new Configuration(catalog, call.subject())));
    }

    /** Returns the body of the response, or throws a {@link Refusal}. */
    String respond(Request request, Access access) {
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        List<String> path = request.path();
        // Some clients end the path with a slash.
        path = !path.isEmpty() && path.getLast().isEmpty() ? path.subList(0, path.size() - 1) : path;
        for (Route route : routes) {
            if (route.method.equals(method) && route.matches(path)) {
                Object response = route.handler.apply(new Call(request, route.pattern, access));
                return response instanceof String text ? text : Json.text(response);
            }
        }
        throw new Refusal(
                Page.NOT_FOUND,
                "There is no route " + method + " " + request.uri().getRawPath() + ". This registry does not support"
                        + " contexts, GUIDs, associations and exporters.");
    }

    private <R> R change(Call call, Function<Catalog, Decision<R>> decide) {
        Permissions permissions = call.access().permissions();
        Decision<R> made = replica.change(permissions.owner(), decide);
        if (made.change() != null) {
            permissions.audit(EventLine.of("schemas.changed")
                    .with("method", call.request().method())
                    .with("path", call.request().uri())
                    .with("result", made.change() instanceof Change.Configure set ? set.settings() : made.response()));
        }
        return made.response();
    }

    private static <R extends @Nullable Object> R holding(Lock lock, Supplier<R> work) {
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    private Object register(Call call) {
        Submission submitted = call.submission();
        Runnable authorize = submitted.id() == 0
                ? () -> call.access().requireRegister(submitted.subject())
                : call.access()::requireAdministrator;
        Catalog seen = replica.read(catalog -> catalog);
        Version known = submitted.id() != 0 || submitted.version() != 0 ? null : find(seen, submitted, false);
        Registration.Registered result;
        if (known != null) {
            result = new Registration.Registered(known.schema().id(), known.number());
        } else {
            Function<Catalog, Decision<Registration.Registered>> decide =
                    catalog -> holding(comparisonLock, () -> new Registration(catalog, submitted).register(authorize));
            // The first decision does not delay other changes.
            var first = decide.apply(seen);
            result = change(call, catalog -> catalog.revision() == seen.revision() ? first : decide.apply(catalog));
        }
        // Old clients may fail on any other field than the id.
        boolean isTolerant = call.request().headers().apply("Confluent-Accept-Unknown-Properties") != null;
        return isTolerant ? result : Map.of("id", result.id());
    }

    private Object lookUp(Call call) {
        Submission submitted = call.submission();
        return replica.read(catalog -> {
            catalog.requireVersions(submitted.subject(), call.isSet("deleted"));
            Version found = find(catalog, submitted, call.isSet("deleted"));
            if (found == null) {
                throw new Refusal(Refusal.UNKNOWN_SCHEMA, "Schema not found in '" + submitted.subject() + "'.");
            }
            return response(call, catalog, found.schema(), found);
        });
    }

    private @Nullable Version find(Catalog catalog, Submission submitted, boolean withDeleted) {
        Version exact = holding(parserLock, () -> new Registration(catalog, submitted).find(withDeleted));
        return exact != null || !Registration.mayBeInlined(catalog, submitted)
                ? exact
                : holding(comparisonLock, () -> new Registration(catalog, submitted).findInlined(withDeleted));
    }

    private Object latestWithMetadata(Call call, Catalog catalog) {
        List<String> keys = call.parameters("key");
        List<String> values = call.parameters("value");
        Version found = catalog.requireVersions(call.subject(), call.isSet("deleted")).stream()
                .filter(version -> {
                    JsonNode properties = Json.object(UTF_8.encode(
                                    Objects.toString(version.schema().metadata(), "{}")))
                            .path("properties");
                    return keys.stream()
                            .map(key -> properties.path(key).stringValue(null))
                            .toList()
                            .equals(values);
                })
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new Refusal(Refusal.UNKNOWN_SCHEMA, "No version has this metadata."));
        return response(call, catalog, found.schema(), found);
    }

    private Object check(Call call) {
        Submission submitted = call.submission();
        List<String> reasons = replica.read(catalog -> holding(comparisonLock, () -> {
            var registration = new Registration(catalog, submitted);
            // Any schema can be the first one of a subject.
            boolean isNew = catalog.versions(submitted.subject(), false).isEmpty();
            if (call.pattern().contains("{version}") && !(isNew && call.version() == Catalog.LATEST)) {
                return registration.incompatibilities(
                        catalog.requireVersion(submitted.subject(), call.version(), false));
            }
            return registration.findInlined(false) == null ? registration.incompatibilities() : List.of();
        }));
        return call.isSet("verbose")
                ? Map.of("is_compatible", reasons.isEmpty(), "messages", reasons)
                : Map.of("is_compatible", reasons.isEmpty());
    }

    /** An id never changes its schema, so consumers get a known one even while the log is not available. */
    private SchemaResponse schemaById(Call call) {
        boolean isKnown = replica.peek(catalog -> catalog.subjectsOf(call.id()).anyMatch(call.access()::mayRead));
        Function<Catalog, SchemaResponse> query = catalog -> response(call, catalog, byId(call, catalog), null);
        return isKnown ? replica.peek(query) : replica.read(query);
    }

    private static Schema byId(Call call, Catalog catalog) {
        Schema schema = catalog.schema(call.id());
        if (schema == null) {
            throw new Refusal(Refusal.UNKNOWN_SCHEMA, "Schema " + call.id() + " not found.");
        }
        if (catalog.subjectsOf(schema.id()).noneMatch(call.access()::mayRead)) {
            throw call.access().denied("DESCRIBE on a topic whose subject has schema " + schema.id());
        }
        return schema;
    }

    private static Stream<Version> versionsById(Call call, Catalog catalog) {
        int id = byId(call, catalog).id();
        return catalog.subjectsOf(id)
                .filter(call.access()::mayRead)
                .flatMap(subject -> catalog.versions(subject, call.isSet("deleted")).stream())
                .filter(version -> version.schema().id() == id);
    }

    private static Stream<String> subjects(Call call, Catalog catalog) {
        // The prefix :*: selects all contexts.
        String prefix = call.parameter("subjectPrefix").replaceFirst("^:\\*:", "");
        boolean isDeletedOnly = call.isSet("deletedOnly");
        boolean withDeleted = call.isSet("deleted");
        return catalog.subjects().stream()
                .filter(subject -> subject.startsWith(prefix) && call.access().mayRead(subject))
                .filter(subject ->
                        catalog.versions(subject, false).isEmpty() ? withDeleted || isDeletedOnly : !isDeletedOnly);
    }

    private static Object schemas(Call call, Catalog catalog) {
        boolean withDeleted = call.isSet("deleted");
        boolean isLatestOnly = call.isSet("latestOnly");
        Stream<Version> versions = subjects(call, catalog)
                .flatMap(subject -> isLatestOnly
                        ? Stream.ofNullable(catalog.version(subject, Catalog.LATEST, withDeleted))
                        : catalog.versions(subject, withDeleted).stream());
        return call.page(versions.map(
                version -> response(version.schema(), version.schema().text(), version)));
    }

    private static Object versionNumbers(Call call, Catalog catalog) {
        boolean isDeletedOnly = call.isSet("deletedOnly");
        return call.page(catalog.requireVersions(call.subject(), isDeletedOnly || call.isSet("deleted")).stream()
                .filter(version -> version.isDeleted() || !isDeletedOnly)
                .map(Version::number));
    }

    private SchemaResponse schemaOfVersion(Call call, Catalog catalog) {
        Version version = catalog.requireVersion(call.subject(), call.version(), call.isSet("deleted"));
        return response(call, catalog, version.schema(), version);
    }

    private static Object referencedBy(Call call, Catalog catalog) {
        Version version = catalog.requireVersion(call.subject(), call.version(), true);
        return call.page(catalog.referrers(List.of(version), false)
                .map(referrer -> referrer.schema().id())
                .distinct()
                .sorted());
    }

    private SchemaResponse response(Call call, Catalog catalog, Schema schema, @Nullable Version version) {
        String format = call.parameter("format");
        if (format.equals("resolved") && !schema.references().isEmpty()) {
            throw new Refusal(
                    Page.BAD_REQUEST, "The parameter format=resolved is not supported; fetch the references.");
        }
        boolean isSerialized = format.equals("serialized") && schema.type() == SchemaType.PROTOBUF;
        return response(
                schema,
                isSerialized
                        ? holding(
                                parserLock,
                                () -> new Parser(catalog).parse(schema).serialized())
                        : schema.text(),
                version);
    }

    private static SchemaResponse response(Schema schema, String text, @Nullable Version version) {
        return new SchemaResponse(
                version == null ? null : version.subject(),
                version == null ? null : version.number(),
                version == null ? null : schema.id(),
                schema.type() == SchemaType.AVRO ? null : schema.type(),
                schema.references().isEmpty() ? null : schema.references(),
                schema.metadata(),
                schema.ruleSet(),
                text,
                version != null && version.isDeleted() ? true : null);
    }
}
