package io.splashdam.schemas.format;

import static com.networknt.schema.SpecificationVersion.DRAFT_2019_09;
import static com.networknt.schema.SpecificationVersion.DRAFT_2020_12;
import static com.networknt.schema.SpecificationVersion.DRAFT_4;
import static com.networknt.schema.SpecificationVersion.DRAFT_6;
import static com.networknt.schema.SpecificationVersion.DRAFT_7;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.networknt.schema.SpecificationVersion;
import java.net.URI;
import java.net.URLDecoder;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Checks a JSON Schema and its references, and translates them into one document of draft 2020-12. That document has
 * only keywords that restrict values, and each of its {@code $ref} is a {@link Link} into its own {@code $defs}. The
 * rules therefore need not know drafts, and the validator has nothing to fetch.
 */
final class JsonSchemaBundler {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** The limit for a pattern. The JDK needs quadratic time to compile a long literal. */
    private static final int MAX_PATTERN_CHARS = 10_000;

    private final Map<String, Resource> byUri = new HashMap<>();
    private final Map<JsonNode, Resource> byNode = new IdentityHashMap<>();
    private final Map<JsonNode, Link> links = new IdentityHashMap<>();
    private final Queue<JsonNode> pending = new ArrayDeque<>();
    private long targetsSize;

    /** Adds the schema, which has the empty name, and after it each reference. */
    JsonNode add(String name, String text) {
        try {
            JsonNode root = Json.readSchema(text);
            Resource resource = new Resource(draft(root), name, name, root, new HashMap<>());
            index(root, resource);
            byUri.put(name, byNode.getOrDefault(root, resource));
            byUri.putIfAbsent(resolve(Objects.requireNonNull(byUri.get("")).uri(), name), byUri.get(name));
            return root;
        } catch (RuntimeException e) {
            throw InvalidSchemaException.of(e, name);
        }
    }

    private static SpecificationVersion draft(JsonNode root) {
        String uri = root.path("$schema").asString("");
        return Map.of("draft-04", DRAFT_4, "draft-06", DRAFT_6, "2019-09", DRAFT_2019_09, "2020-12", DRAFT_2020_12)
                .entrySet()
                .stream()
                .filter(draft -> uri.matches(".*/" + draft.getKey() + "/schema#?"))
                .map(Map.Entry::getValue)
                .findAny()
                .orElse(DRAFT_7);
    }

    private void index(JsonNode node, Resource outer) {
        JsonNode id = node.path(outer.draft() == DRAFT_4 ? "id" : "$id");
        String[] uriAndAnchor = split(id.isString() ? id.asString() : "");
        Resource resource = uriAndAnchor[0].isEmpty()
                ? outer
                : new Resource(
                        outer.draft(), outer.document(), resolve(outer.uri(), uriAndAnchor[0]), node, new HashMap<>());
        if (node.isObject()) {
            byUri.putIfAbsent(resource.uri(), resource);
            byNode.put(node, resource);
            resource.anchors().putIfAbsent(node.path("$anchor").asString(uriAndAnchor[1]), node);
        }
        node.forEach(child -> index(child, resource));
    }

    private static String[] split(String uri) {
        return (uri.contains("#") ? uri : uri + "#").split("#", 2);
    }

    private static String resolve(String base, String uri) {
        SchemaType.requireShortName(uri.length());
        try {
            return base.length() > SchemaType.MAX_NAME_CHARS
                    ? uri
                    : URI.create(base).resolve(uri).toString();
        } catch (IllegalArgumentException e) {
            // The name of a reference need not be a URI.
            return uri;
        }
    }

    JsonNode bundle(JsonNode root) {
        ObjectNode bundle = NODES.objectNode().set("$ref", link(root));
        ObjectNode definitions = bundle.putObject("$defs");
        while (!pending.isEmpty()) {
            JsonNode source = pending.remove();
            try {
                // A reference can point to any place, also to one that the check of its document skips.
                JsonValidator.ofDraft(
                                byNode.containsKey(source) ? resource(source).draft() : DRAFT_7)
                        .validate(source);
            } catch (SerializationException e) {
                throw new InvalidSchemaException("The schema is not a JSON Schema. " + e.getMessage());
            }
            Link link = link(source);
            link.target = translate(source);
            definitions.set(String.valueOf(definitions.size()), link.target);
        }
        return bundle;
    }

    private Link link(JsonNode source) {
        return links.computeIfAbsent(source, any -> {
            // Targets can contain each other, and each is checked and translated in full.
            targetsSize += JsonValidator.size(source);
            SchemaType.requireAtMost(
                    SchemaType.MAX_CHARS_WITH_REFERENCES, targetsSize, "values in the targets of $ref");
            pending.add(source);
            return new Link("#/$defs/" + links.size());
        });
    }

    private Resource resource(JsonNode object) {
        return Objects.requireNonNull(byNode.get(object));
    }

    private JsonNode target(JsonNode source) {
        String reference = source.path("$ref").asString("");
        String[] parts = split(reference);
        Resource own = resource(source);
        Resource resource =
                parts[0].isEmpty() ? own : byUri.getOrDefault(parts[0], byUri.get(resolve(own.uri(), parts[0])));
        resource = byUri.getOrDefault(own.document() + References.SCOPE + parts[0], resource);
        if (resource == null) {
            throw new InvalidSchemaException(
                    "The schema refers to " + Json.shorten(parts[0]) + ", but has no reference with this name.");
        }
        String fragment = URLDecoder.decode(parts[1].replace("+", "%2B"), UTF_8);
        JsonNode target = fragment.isEmpty() || fragment.startsWith("/")
                ? resource.root().at(fragment)
                : resource.anchors().get(fragment);
        if (target == null || target.isMissingNode()) {
            throw new InvalidSchemaException(
                    "The schema refers to " + Json.shorten(reference) + ", which does not exist.");
        }
        return target;
    }

    private JsonNode translate(JsonNode source) {
        ObjectNode out = NODES.objectNode();
        if (!source.isObject()) {
            return source.asBoolean(false) ? out : NODES.booleanNode(false);
        }
        SpecificationVersion draft = resource(source).draft();
        if (source.has("$ref")) {
            out.set("$ref", link(target(source)));
        }
        // The older drafts ignore all keywords next to $ref.
        if (!source.has("$ref") || draft.getOrder() > DRAFT_7.getOrder()) {
            source.properties().stream()
                    .filter(keyword -> isInDraft(keyword.getKey(), draft.getOrder()))
                    .forEach(keyword -> translate(keyword.getKey(), keyword.getValue(), source, out));
        }
        return out;
    }

    private static boolean isInDraft(String keyword, int draft) {
        return switch (keyword) {
            case "const", "contains", "propertyNames" -> draft >= DRAFT_6.getOrder();
            case "if", "then", "else" -> draft >= DRAFT_7.getOrder();
            case "dependencies", "format" -> draft <= DRAFT_7.getOrder();
            case "dependentRequired",
                    "dependentSchemas",
                    "minContains",
                    "maxContains",
                    "unevaluatedItems",
                    "unevaluatedProperties",
                    "$recursiveRef" -> draft >= DRAFT_2019_09.getOrder();
            case "prefixItems", "$dynamicRef" -> draft >= DRAFT_2020_12.getOrder();
            default -> true;
        };
    }

    private void translate(String keyword, JsonNode value, JsonNode source, ObjectNode out) {
        switch (keyword) {
            case "type",
                    "enum",
                    "required",
                    "multipleOf",
                    "minLength",
                    "maxLength",
                    "format",
                    "minItems",
                    "maxItems",
                    "minContains",
                    "maxContains",
                    "minProperties",
                    "maxProperties",
                    "dependentRequired" -> out.set(keyword, value);
            case "additionalProperties",
                    "propertyNames",
                    "contains",
                    "not",
                    "if",
                    "then",
                    "else",
                    "unevaluatedItems",
                    "unevaluatedProperties" -> out.set(keyword, translate(value));
            case "allOf", "anyOf", "oneOf", "prefixItems" -> out.set(keyword, translateAll(value));
            case "properties", "dependentSchemas" ->
                value.properties()
                        .forEach(entry ->
                                out.withObjectProperty(keyword).set(entry.getKey(), translate(entry.getValue())));
            case "patternProperties" ->
                value.properties()
                        .forEach(entry -> out.withObjectProperty(keyword)
                                .set(pattern(entry.getKey()), translate(entry.getValue())));
            case "pattern" -> out.put(keyword, pattern(value.asString("")));
            case "const" ->
                out.set(
                        source.has("enum") ? keyword : "enum",
                        source.has("enum") ? value : NODES.arrayNode().add(value));
            case "dependencies" ->
                value.properties().forEach(entry -> {
                    boolean isNames = entry.getValue().isArray();
                    out.withObjectProperty(isNames ? "dependentRequired" : "dependentSchemas")
                            .set(entry.getKey(), isNames ? entry.getValue() : translate(entry.getValue()));
                });
            case "items" -> {
                out.set(
                        value.isArray() ? "prefixItems" : keyword,
                        value.isArray() ? translateAll(value) : translate(value));
                if (value.isArray() && source.has("additionalItems")) {
                    out.set(keyword, translate(source.get("additionalItems")));
                }
            }
            case "minimum", "maximum" -> {
                // In draft 4, the exclusive keyword is a flag for this one.
                String exclusive = "exclusiveM" + keyword.substring(1);
                out.set(source.path(exclusive).booleanValue(false) ? exclusive : keyword, value);
            }
            case "exclusiveMinimum", "exclusiveMaximum", "uniqueItems" -> {
                if (keyword.equals("uniqueItems") ? value.booleanValue(false) : value.isNumber()) {
                    out.set(keyword, value);
                }
            }
            case "$recursiveRef", "$dynamicRef" ->
                throw new InvalidSchemaException("The keyword " + keyword + " is not supported; use $ref.");
            default -> {}
        }
    }

    private ArrayNode translateAll(JsonNode schemas) {
        return NODES.arrayNode()
                .addAll(schemas.valueStream().map(this::translate).toList());
    }

    private static String pattern(String regex) {
        SchemaType.requireAtMost(MAX_PATTERN_CHARS, regex.length(), "characters in a pattern");
        try {
            EcmaPattern.compile(regex);
            return regex;
        } catch (PatternSyntaxException e) {
            throw new InvalidSchemaException(
                    "The pattern " + Json.shorten(regex) + " is invalid: " + e.getDescription() + ".");
        }
    }

    /** A document, or a part with its own {@code $id}. */
    private record Resource(
            SpecificationVersion draft, String document, String uri, JsonNode root, Map<String, JsonNode> anchors) {}

    /** The value of a {@code $ref} in a bundle. */
    static final class Link extends StringNode {
        private static final long serialVersionUID = 1;

        private transient JsonNode target = NODES.missingNode();

        private Link(String pointer) {
            super(pointer);
        }

        JsonNode target() {
            return target;
        }
    }
}
