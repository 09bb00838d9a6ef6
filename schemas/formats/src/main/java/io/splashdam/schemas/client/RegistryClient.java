package io.splashdam.schemas.client;

import io.splashdam.schemas.client.SchemaVersion.Reference;
import io.splashdam.schemas.format.InvalidSchemaException;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.References;
import io.splashdam.schemas.format.SchemaType;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads and registers schemas. Each method throws {@link RegistryRefusal} for a final error, and {@link
 * RegistryUnavailableException} if the registry is still away after the retries. The client need not be closed.
 */
public final class RegistryClient implements Registry {
    /** The setting with the URLs of the registry, separated by commas. */
    public static final String URL = "schema.registry.url";

    /** The setting for how long a request is repeated. */
    public static final String TIMEOUT = "schema.registry.timeout.ms";

    /** The internal setting with the directory of the {@link DraftSchemas}. With it, serdes register nothing. */
    public static final String DRAFTS = "schema.registry.drafts.dir";

    private static final String IGNORES_RULES = "schema.registry.ignore.rules";
    private static final int MAX_SEARCHED_VERSIONS = 100;
    private static final int PAGE_SIZE = 50;

    private final boolean ignoresRules;
    private final RegistryHttp http;
    private final @Nullable DraftSchemas drafts;
    private final BoundedCache<Integer, Fetched> schemas = new BoundedCache<>();

    /** The characters of a schema and its references stand for its memory. */
    private record Fetched(ParsedSchema schema, int chars) {}

    /**
     * Creates a client without sending a request. docs/guides/schemas.md lists the settings.
     *
     * @param isRetried returns false to give up before the timeout
     * @throws org.apache.kafka.common.config.ConfigException if a setting is invalid
     */
    public RegistryClient(Map<String, ?> settings, Predicate<RegistryUnavailableException> isRetried) {
        this.http = new RegistryHttp(settings, isRetried);
        this.ignoresRules = Boolean.parseBoolean(String.valueOf(settings.get(IGNORES_RULES)));
        this.drafts = settings.get(DRAFTS) instanceof String directory ? new DraftSchemas(Path.of(directory)) : null;
    }

    /** Returns null unless the settings have {@link #DRAFTS}. */
    public @Nullable DraftSchemas drafts() {
        return drafts;
    }

    /** Returns a subject as a segment of a path, with the slash before it. */
    public static String segment(String subject) {
        return "/" + URLEncoder.encode(subject, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Sends any request of the API, which must be safe to repeat. The body is converted by Jackson. */
    public JsonNode send(String method, String path, @Nullable Object body) {
        return http.send(method, path, body);
    }

    /** Sends a request like {@link #send}, but returns a missing node for what the registry does not know. */
    public JsonNode find(String method, String path, @Nullable Object body) {
        try {
            return send(method, path, body);
        } catch (RegistryRefusal e) {
            if (e.status() != 404) {
                throw e;
            }
            return MissingNode.getInstance();
        }
    }

    @Override
    public ParsedSchema schema(int id) {
        return schemas.get(id, any -> fetch(id), fetched -> 1 + fetched.chars / 2_000).schema;
    }

    private Fetched fetch(int id) {
        return Optional.ofNullable(drafts)
                .flatMap(all -> all.schema(id))
                .map(draft -> new Fetched(draft.parse(), draft.root().text().length()))
                .orElseGet(() -> parse(SchemaVersion.of(send("GET", "/schemas/ids/" + id, null))));
    }

    /** Returns a version of a subject by its number, also after a soft deletion, or the {@code latest} one. */
    public SchemaVersion version(String subject, String version) {
        String query = version.equals("latest") ? "" : "?deleted=true";
        return SchemaVersion.of(
                send("GET", "/subjects" + segment(subject) + "/versions" + segment(version) + query, null));
    }

    private Fetched parse(SchemaVersion schema) {
        try {
            Map<String, String> texts = References.texts(
                    schema.type(),
                    schema.references(),
                    each -> version(each.subject(), String.valueOf(each.version())));
            int chars = schema.text().length()
                    + texts.values().stream().mapToInt(String::length).sum();
            return new Fetched(schema.type().parse(schema.text(), texts), chars);
        } catch (InvalidSchemaException e) {
            throw new RegistryRefusal(422, "A schema of the registry cannot be read: " + e.getMessage());
        }
    }

    /** Parses a schema whose references a function resolves. */
    public static ParsedSchema parse(SchemaVersion schema, Function<Reference, SchemaVersion> resolve) {
        return schema.type().parse(schema.text(), References.texts(schema.type(), schema.references(), resolve::apply));
    }

    @Override
    public int id(String subject, SchemaFiles schema, boolean registers, boolean registersImports) {
        Optional<SchemaVersion> found = lookUp(subject, schema);
        // A class of Avro does not say which of its types were references.
        if (found.isEmpty() && (!registers || schema.type() == SchemaType.AVRO)) {
            found = versions(subject)
                    .limit(MAX_SEARCHED_VERSIONS)
                    .filter(each -> isEquivalent(each.id(), schema))
                    .findFirst();
        }
        return writable(found.orElseGet(() -> version(subject, request(schema, registersImports), registers)))
                .id();
    }

    /** Returns the version of a subject that has exactly these files. */
    public Optional<SchemaVersion> lookUp(String subject, SchemaFiles schema) {
        try {
            return Optional.of(version(subject, request(schema, false), false));
        } catch (RegistryRefusal e) {
            if (e.status() != 404) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Fetches the versions of a subject on demand, the newest first. */
    public Stream<SchemaVersion> versions(String subject) {
        return find("GET", "/subjects" + segment(subject) + "/versions", null)
                .valueStream()
                .map(JsonNode::asInt)
                .sorted(Comparator.reverseOrder())
                .map(number -> version(subject, number.toString()));
    }

    /** Returns the ids of all schemas that contain a word, in ascending order. */
    public Set<Integer> idsContaining(SchemaType type, String word) {
        Set<Integer> ids = new TreeSet<>();
        for (int offset = 0; ; offset += PAGE_SIZE) {
            JsonNode page = find("GET", "/schemas?limit=" + PAGE_SIZE + "&offset=" + offset, null);
            page.valueStream()
                    .filter(each -> each.path("schemaType").asString("AVRO").equals(type.name()))
                    .filter(each -> each.path("schema").asString("").contains(word))
                    .forEach(each -> ids.add(each.path("id").asInt(0)));
            if (page.size() != PAGE_SIZE) {
                return ids;
            }
        }
    }

    /** Returns true if an id has a schema with the same {@link ParsedSchema#resolvedIdentity}. */
    public boolean isEquivalent(int id, SchemaFiles schema) {
        try {
            return schema(id).resolvedIdentity().equals(schema.parse().resolvedIdentity());
        } catch (RegistryRefusal unknownOrUnreadable) {
            return false;
        }
    }

    /** Returns a version, or refuses it if a record would bypass its rules. */
    public SchemaVersion writable(SchemaVersion version) {
        if (version.hasWriteRules() && !ignoresRules) {
            throw new RegistryRefusal(
                    422,
                    "The schema has rules, which Splashdam does not run; to write without them, set " + IGNORES_RULES
                            + "=true");
        }
        return version;
    }

    /** Returns the version of a subject that has the schema of a {@link #request}. */
    public SchemaVersion version(String subject, Map<String, Object> request, boolean registers) {
        // A lookup needs no permission to write, and works in the mode READONLY.
        String path = "/subjects" + segment(subject);
        JsonNode found = find("POST", path, request);
        if (found.isMissingNode() && !registers) {
            throw new RegistryRefusal(404, "Subject " + subject + " does not have this schema; register it first");
        }
        if (found.isMissingNode()) {
            send("POST", path + "/versions", request);
            found = send("POST", path, request);
        }
        return SchemaVersion.of(found);
    }

    /** Returns the body of a request about a schema. Each imported file is a version of the subject with its name. */
    public Map<String, Object> request(SchemaFiles schema, boolean registersImports) {
        Map<String, Reference> references = new HashMap<>();
        Function<SchemaFiles.File, Map<String, Object>> request = file -> {
            List<Reference> direct =
                    file.imports().stream().map(references::get).toList();
            return SchemaVersion.request(schema.type(), file.text(), direct);
        };
        for (SchemaFiles.File file : schema.imported()) {
            int version =
                    version(file.name(), request.apply(file), registersImports).version();
            String name = file.name().substring(file.name().lastIndexOf(References.SCOPE) + 1);
            references.put(file.name(), new Reference(name, file.name(), version));
        }
        return request.apply(schema.root());
    }
}
