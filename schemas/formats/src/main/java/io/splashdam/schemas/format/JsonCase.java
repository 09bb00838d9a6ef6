package io.splashdam.schemas.format;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * One alternative of a JSON Schema: the values of one type that match all parts.
 *
 * @param type a name of JSON Schema, where {@code number} stands for the numbers that are not integers
 * @param parts schemas of a bundle, including the targets of their {@code $ref}, their {@code allOf}, and one branch of
 *     their {@code anyOf} or {@code oneOf}
 * @param values the JSON of all values, or null if the parts do not list them
 */
record JsonCase(String type, List<JsonNode> parts, @Nullable Set<String> values) {
    private static final List<String> TYPES =
            List.of("object", "array", "string", "integer", "number", "boolean", "null");

    /** Limits the approximate heap for the cases of one value, each of which has its own parts and values. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int OBJECT_BYTES = 100;
    private static final int MAX_PLAIN_ZEROS = 20;

    /** Returns cases that cover at least the values that match all schemas. */
    static List<JsonCase> split(List<JsonNode> schemas, Steps steps) {
        return split(schemas, 0, steps);
    }

    /** Returns cases that cover at least the values of this case that also match a schema. */
    Stream<JsonCase> and(JsonNode schema, Steps steps) {
        return split(with(parts, List.of(schema), steps), parts.size(), steps).stream()
                .filter(both -> both.type.equals(type));
    }

    private static List<JsonCase> split(List<JsonNode> schemas, int alreadySplit, Steps steps) {
        record Partial(List<JsonNode> parts, int next) {}
        List<JsonCase> cases = new ArrayList<>();
        Queue<Partial> open = new ArrayDeque<>(List.of(new Partial(schemas, alreadySplit)));
        long bytes = 0;
        while (!open.isEmpty()) {
            Partial partial = open.remove();
            if (bytes + open.size() * (OBJECT_BYTES + 4L * partial.parts().size()) > MAX_BYTES) {
                throw new Steps.Exhausted();
            }
            if (partial.next() == partial.parts().size()) {
                int known = cases.size();
                TYPES.forEach(type -> addIfPossible(type, partial.parts(), cases, steps));
                bytes += cases.subList(known, cases.size()).stream()
                        .mapToLong(JsonCase::bytes)
                        .sum();
                continue;
            }
            JsonNode part = partial.parts().get(partial.next());
            List<JsonNode> parts = with(partial.parts(), conjuncts(part), steps);
            JsonNode branches = part.has("anyOf") ? part.get("anyOf") : part.path("oneOf");
            branches.forEach(branch -> open.add(new Partial(with(parts, List.of(branch), steps), partial.next() + 1)));
            if (branches.isEmpty() && part.isObject()) {
                open.add(new Partial(parts, partial.next() + 1));
            }
        }
        return cases;
    }

    /** Returns the schemas of {@code $ref} and {@code allOf}. */
    static List<JsonNode> conjuncts(JsonNode schema) {
        Stream<JsonNode> target =
                schema.get("$ref") instanceof JsonSchemaBundler.Link link ? Stream.of(link.target()) : Stream.of();
        return Stream.concat(target, schema.path("allOf").valueStream()).toList();
    }

    // JsonNode.equals would compare whole trees, and not the targets of their links.
    @SuppressWarnings("ReferenceEquality")
    private static List<JsonNode> with(List<JsonNode> parts, List<JsonNode> more, Steps steps) {
        steps.spend((1L + parts.size()) * (1L + more.size()));
        return Stream.concat(
                        parts.stream(),
                        more.stream().filter(added -> parts.stream().noneMatch(part -> part == added)))
                .toList();
    }

    private static void addIfPossible(String type, List<JsonNode> parts, List<JsonCase> cases, Steps steps) {
        Set<String> values =
                type.equals("null") ? Set.of("null") : type.equals("boolean") ? Set.of("true", "false") : null;
        for (JsonNode part : parts) {
            if (part.has("type") && !allows(part.get("type"), type)) {
                return;
            }
            if (part.has("enum")) {
                Set<String> listed = values(part.get("enum"), type, steps);
                // Equal objects and arrays can have different texts, so their intersection could be too small.
                if (values != null && !type.equals("object") && !type.equals("array")) {
                    listed.retainAll(values);
                }
                values = listed;
            }
        }
        if (values == null || !values.isEmpty()) {
            cases.add(new JsonCase(type, parts, values));
        }
    }

    static boolean allows(JsonNode types, String type) {
        return (types.isArray() ? types.valueStream() : Stream.of(types))
                .map(each -> each.asString(""))
                .anyMatch(name -> name.equals(type) || (name.equals("number") && type.equals("integer")));
    }

    static Set<String> values(JsonNode listed, String type, Steps steps) {
        steps.spend(JsonValidator.size(listed));
        Set<String> values = new LinkedHashSet<>();
        for (JsonNode value : listed) {
            String own = value.isNumber() && value.canConvertToExactIntegral()
                    ? "integer"
                    : value.getNodeType().name();
            if (own.equalsIgnoreCase(type)) {
                values.add(value.isNumber() ? text(value.decimalValue().stripTrailingZeros()) : value.toString());
            }
        }
        return values;
    }

    private static String text(BigDecimal number) {
        return Math.abs(number.scale()) > MAX_PLAIN_ZEROS ? number.toString() : number.toPlainString();
    }

    private long bytes() {
        Stream<String> texts = values == null ? Stream.empty() : values.stream();
        return OBJECT_BYTES
                + 4L * parts.size()
                + texts.mapToLong(text -> OBJECT_BYTES + text.length()).sum();
    }

    /** Returns the values that the parts have for a keyword. */
    Stream<JsonNode> all(String keyword) {
        return parts.stream().filter(part -> part.has(keyword)).map(part -> part.get(keyword));
    }

    /** Returns each {@code enum} that allows only one string for the value or for a required property, by its place. */
    Map<JsonPointer, JsonNode> tags(Steps steps) {
        Map<JsonPointer, JsonNode> tags = new HashMap<>();
        all("enum").forEach(listed -> tags.put(JsonPointer.compile("/enum"), listed));
        for (String name : type.equals("object") ? required() : List.<String>of()) {
            steps.spend((long) parts.size() + name.length());
            JsonPointer place =
                    JsonPointer.compile("/properties").appendProperty(name).appendProperty("enum");
            property(name).forEach(schema -> tags.put(place, schema.path("enum")));
        }
        tags.values().removeIf(listed -> listed.size() != 1 || !listed.path(0).isString());
        return tags;
    }

    List<String> required() {
        return all("required")
                .flatMap(JsonNode::valueStream)
                .map(each -> each.asString(""))
                .toList();
    }

    /** Returns schemas that a property certainly matches. Patterns are never evaluated, because they may be hostile. */
    List<JsonNode> property(String name) {
        return parts.stream()
                .map(part -> part.path("properties").has(name) || part.has("patternProperties")
                        ? part.path("properties").path(name)
                        : part.path("additionalProperties"))
                .filter(schema -> !schema.isMissingNode())
                .toList();
    }

    List<JsonNode> item(int index) {
        return parts.stream()
                .map(part -> item(part, index))
                .filter(schema -> !schema.isMissingNode())
                .toList();
    }

    static JsonNode item(JsonNode schema, int index) {
        return schema.path("prefixItems").has(index) ? schema.get("prefixItems").get(index) : schema.path("items");
    }
}
