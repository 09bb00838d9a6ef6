package io.splashdam.schemas.format;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * Proves that the reader's schema accepts every document that the writer's accepts. Each keyword of the reader must
 * follow from each {@link JsonCase} of the writer. What cannot be proved is incompatible.
 *
 * <p>The reader may drop {@code pattern}, {@code format}, {@code not}, {@code if}, {@code contains}, {@code propertyNames} and
 * dependencies, but may not add or change them. A branch can only be added to a {@code oneOf} if no old document matches it too.
 * The alternatives are {@code anyOf}, or a required property with a {@code const}.
 */
final class JsonSchemaRules {
    private static final int MAX_NESTED_SCHEMAS = 2 * Json.MAX_DEPTH;
    private static final int STEPS_PER_SCHEMA = 5;

    /** Allows some hundred alternatives, each of which is compared with each of the other schema. */
    private static final int MIN_SIZE = 100_000;

    private final Steps steps;
    private final Map<JsonNode, Integer> ids = new IdentityHashMap<>();

    /** The results for pairs. A pair that is being compared counts as compatible, which ends recursive schemas. */
    private final Map<List<Integer>, List<String>> results = new HashMap<>();

    /** The pairs that count as compatible, in the order of their start. Later ones may rely on earlier ones. */
    private final Deque<List<Integer>> assumed = new ArrayDeque<>();

    private int depth;

    private JsonSchemaRules(Steps steps) {
        this.steps = steps;
    }

    static List<String> whyCannotRead(JsonNode reader, JsonNode writer, Steps shared) {
        Steps steps = new Steps(MIN_SIZE + (JsonValidator.size(reader) + JsonValidator.size(writer)) / 20, shared);
        try {
            return new JsonSchemaRules(steps)
                    .compare(JsonCase.conjuncts(reader).get(0), JsonCase.conjuncts(writer), FieldPath.ROOT);
        } catch (Steps.Exhausted e) {
            return List.of(Comparison.TOO_COMPLEX);
        }
    }

    /** Returns why the reader refuses a value that matches all schemas of the writer. */
    private List<String> compare(JsonNode reader, List<JsonNode> writer, FieldPath path) {
        steps.spend(1L + writer.size());
        if (!reader.isBoolean() && reader.isEmpty()) {
            return List.of();
        }
        List<Integer> pair = key(reader, writer);
        List<String> known = results.putIfAbsent(pair, List.of());
        if (known != null || writer.stream().anyMatch(part -> isSame(reader, part))) {
            return known == null ? List.of() : known;
        }
        int earlier = assumed.size();
        assumed.push(pair);
        for (JsonCase written : JsonCase.split(writer, steps)) {
            List<String> reasons = compare(reader, written, path);
            if (!reasons.isEmpty()) {
                while (assumed.size() > earlier) {
                    results.remove(assumed.pop());
                }
                // Only the booleans are shared between places, and their reasons must name each place.
                if (reader.isObject()) {
                    results.put(pair, reasons);
                }
                return reasons;
            }
        }
        return List.of();
    }

    private List<String> compare(JsonNode reader, JsonCase written, FieldPath path) {
        if (reader.isBoolean()) {
            return List.of(path.says("is allowed in the writer's schema, but not in the reader's"));
        }
        if (reader.has("type") && !JsonCase.allows(reader.get("type"), written.type())) {
            return notAllowed("of the type " + written.type(), path);
        }
        if (++depth > MAX_NESTED_SCHEMAS) {
            throw new Steps.Exhausted();
        }
        steps.spend((long) STEPS_PER_SCHEMA * (1 + written.parts().size()));
        List<String> reasons = new ArrayList<>();
        for (JsonNode conjunct : JsonCase.conjuncts(reader)) {
            reasons.addAll(compare(conjunct, written, path));
        }
        for (Map.Entry<String, JsonNode> keyword : reader.properties()) {
            if (appliesTo(keyword.getKey(), written.type())) {
                reasons.addAll(compareKeyword(keyword.getKey(), reader, written, path));
            }
        }
        depth--;
        return reasons.isEmpty() || written.parts().stream().anyMatch(part -> isSame(reader, part))
                ? List.of()
                : reasons.stream().distinct().limit(Comparison.MAX_REASONS).toList();
    }

    private static boolean appliesTo(String keyword, String type) {
        return switch (keyword) {
            case "type", "$ref", "allOf" -> false;
            case "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf" ->
                type.equals("integer") || type.equals("number");
            case "minLength", "maxLength", "pattern", "format" -> type.equals("string");
            case "prefixItems",
                    "items",
                    "minItems",
                    "maxItems",
                    "uniqueItems",
                    "contains",
                    "minContains",
                    "maxContains",
                    "unevaluatedItems" -> type.equals("array");
            case "enum", "const", "anyOf", "oneOf", "not", "if", "then", "else" -> true;
            default -> type.equals("object");
        };
    }

    private List<String> compareKeyword(String keyword, JsonNode reader, JsonCase written, FieldPath path) {
        JsonNode value = reader.get(keyword);
        return switch (keyword) {
            case "anyOf", "oneOf" -> alternatives(keyword, reader, written, path);
            case "enum" -> values(value, written, path);
            case "required" -> required(value, written, path);
            case "properties" -> properties(value, written, path);
            case "patternProperties" -> patternProperties(value, written, path);
            case "additionalProperties" -> additionalProperties(reader, written, path);
            case "prefixItems", "items" -> items(reader, written, path);
            case "minimum",
                    "maximum",
                    "exclusiveMinimum",
                    "exclusiveMaximum",
                    "minLength",
                    "maxLength",
                    "minItems",
                    "maxItems",
                    "minProperties",
                    "maxProperties",
                    "multipleOf" ->
                isImplied(keyword, value.decimalValue(), written)
                        ? List.of()
                        : List.of(path.says("has " + keyword + " " + value
                                + " in the reader's schema, which is stricter than the writer's"));
            case "if", "then", "else" -> unchanged(List.of("if", "then", "else"), reader, written, path);
            case "contains", "minContains", "maxContains" ->
                unchanged(List.of("contains", "minContains", "maxContains"), reader, written, path);
            case "unevaluatedItems", "unevaluatedProperties" ->
                List.of(path.says("has changed, and cannot be compared because the reader's schema uses " + keyword));
            default -> unchanged(List.of(keyword), reader, written, path);
        };
    }

    private List<String> alternatives(String keyword, JsonNode reader, JsonCase written, FieldPath path) {
        if (unchanged(List.of(keyword), reader, written, path).isEmpty()) {
            return List.of();
        }
        Map<JsonPointer, JsonNode> tags = written.tags(steps);
        List<JsonNode> branches = reader.get(keyword)
                .valueStream()
                .filter(branch -> !hasOtherTag(branch, tags))
                .filter(branch -> written.and(branch, steps).anyMatch(this::mayHaveValues))
                .toList();
        if (keyword.equals("oneOf") && branches.size() > 1) {
            return List.of(
                    path.says(
                            "may match several alternatives of oneOf in the reader's schema; use anyOf, or a required property with a const"));
        }
        List<String> reasons = List.of(path.says("can be a value of the type " + written.type()
                + " in the writer's schema that no alternative in the reader's allows"));
        for (JsonNode branch : branches) {
            reasons = compare(branch, written, path);
            if (reasons.isEmpty()) {
                break;
            }
        }
        return reasons;
    }

    /** Excludes most alternatives of a tagged union in a few steps. */
    private boolean hasOtherTag(JsonNode branch, Map<JsonPointer, JsonNode> tags) {
        JsonNode schema = branch.get("$ref") instanceof JsonSchemaBundler.Link link ? link.target() : branch;
        steps.spend(tags.size());
        return tags.entrySet().stream().anyMatch(tag -> {
            JsonNode listed = schema.at(tag.getKey());
            return listed.size() == 1 && !listed.equals(tag.getValue());
        });
    }

    /** Returns false if a required property has no possible value, for example because it has two different const. */
    private boolean mayHaveValues(JsonCase both) {
        return !both.type().equals("object")
                || both.required().stream().noneMatch(name -> {
                    steps.spend(both.parts().size());
                    return JsonCase.split(both.property(name), steps).isEmpty();
                });
    }

    private List<String> values(JsonNode listed, JsonCase written, FieldPath path) {
        Set<String> values = written.values();
        if (values == null) {
            return notAllowed("any " + written.type(), path);
        }
        Set<String> allowed = JsonCase.values(listed, written.type(), steps);
        return values.stream()
                .filter(value -> !allowed.contains(value))
                .findFirst()
                .map(value -> notAllowed(Json.shorten(value), path))
                .orElse(List.of());
    }

    private static List<String> notAllowed(String what, FieldPath path) {
        return List.of(path.says("can be " + what + " in the writer's schema, which the reader's does not allow"));
    }

    private List<String> required(JsonNode names, JsonCase written, FieldPath path) {
        Set<String> present = new HashSet<>(written.required());
        steps.spend((long) present.size() + names.size());
        return names.valueStream()
                .filter(name -> !present.contains(name.asString("")))
                .limit(Comparison.MAX_REASONS)
                .map(name -> path.field(name.asString(""))
                        .says("is required in the reader's schema, but not in the writer's"))
                .toList();
    }

    private List<String> properties(JsonNode properties, JsonCase written, FieldPath path) {
        List<String> reasons = new ArrayList<>();
        for (Map.Entry<String, JsonNode> property : properties.properties()) {
            steps.spend(written.parts().size());
            FieldPath at = path.field(property.getKey());
            List<JsonNode> writer = written.property(property.getKey());
            List<String> own = compare(property.getValue(), writer, at);
            reasons.addAll(
                    own.isEmpty() || !writer.isEmpty()
                            ? own
                            : List.of(
                                    at.says(
                                            "is new in the reader's schema, but the writer's allows any value for it, because it does not set additionalProperties to false")));
        }
        return reasons;
    }

    private List<String> patternProperties(JsonNode patterns, JsonCase written, FieldPath path) {
        List<String> reasons = new ArrayList<>();
        for (Map.Entry<String, JsonNode> pattern : patterns.properties()) {
            steps.spend(written.parts().size());
            List<JsonNode> writer = written.all("patternProperties")
                    .filter(all -> all.has(pattern.getKey()))
                    .map(all -> all.get(pattern.getKey()))
                    .toList();
            reasons.addAll(compare(pattern.getValue(), writer, path.field("/" + Json.shorten(pattern.getKey()) + "/")));
        }
        return reasons;
    }

    private List<String> additionalProperties(JsonNode reader, JsonCase written, FieldPath path) {
        JsonNode additional = reader.get("additionalProperties");
        List<String> reasons = new ArrayList<>();
        for (Map.Entry<String, JsonNode> property :
                written.all("properties").flatMap(JsonNode::propertyStream).toList()) {
            steps.spend(written.parts().size());
            if (!reader.path("properties").has(property.getKey())) {
                reasons.addAll(compare(additional, written.property(property.getKey()), path.field(property.getKey())));
            }
        }
        steps.spend(written.all("patternProperties").mapToLong(JsonNode::size).sum());
        List<JsonNode> others = written.parts().stream()
                .filter(part -> part.path("patternProperties")
                        .propertyStream()
                        .allMatch(pattern -> reader.path("patternProperties").has(pattern.getKey())))
                .map(part -> part.path("additionalProperties"))
                .filter(schema -> !schema.isMissingNode())
                .toList();
        List<String> own = compare(additional, others, path.field("*"));
        reasons.addAll(
                own.isEmpty() || additional.isObject()
                        ? own
                        : List.of(path.says(
                                "can have additional properties in the writer's schema, but not in the reader's")));
        return reasons;
    }

    private List<String> items(JsonNode reader, JsonCase written, FieldPath path) {
        int prefix = Stream.concat(Stream.of(reader.path("prefixItems")), written.all("prefixItems"))
                .mapToInt(JsonNode::size)
                .max()
                .orElse(0);
        List<String> reasons = new ArrayList<>();
        for (int i = 0; i <= prefix; i++) {
            steps.spend(written.parts().size());
            reasons.addAll(compare(JsonCase.item(reader, i), written.item(i), path.item(i < prefix ? i : "")));
        }
        return reasons;
    }

    private static boolean isImplied(String keyword, BigDecimal limit, JsonCase written) {
        if (keyword.equals("multipleOf")) {
            return written.all(keyword)
                    .anyMatch(factor -> factor.decimalValue().remainder(limit).signum() == 0);
        }
        boolean isExclusive = keyword.startsWith("exclusive");
        String inclusive = keyword.replace("exclusiveM", "m");
        String exclusive = "exclusiveM" + inclusive.substring(1);
        int inwards = inclusive.startsWith("min") ? 1 : -1;
        boolean isCountFromZero = inwards > 0 && !inclusive.equals("minimum") && limit.signum() == 0;
        return isCountFromZero
                || written.all(inclusive)
                        .anyMatch(own ->
                                inwards * Integer.signum(own.decimalValue().compareTo(limit)) >= (isExclusive ? 1 : 0))
                || written.all(exclusive)
                        .anyMatch(own ->
                                inwards * Integer.signum(own.decimalValue().compareTo(limit)) >= 0);
    }

    private List<String> unchanged(List<String> keywords, JsonNode reader, JsonCase written, FieldPath path) {
        return written.parts().stream()
                        .anyMatch(part ->
                                keywords.stream().allMatch(keyword -> isSame(reader.path(keyword), part.path(keyword))))
                ? List.of()
                : List.of(path.says("has a new or changed " + keywords.get(0)
                        + " in the reader's schema, which cannot be compared"));
    }

    /** Returns whether two trees are equal, where links are equal if their targets are. */
    private boolean isSame(JsonNode reader, JsonNode writer) {
        Set<List<Integer>> followed = new HashSet<>();
        Deque<JsonNode[]> pending = new ArrayDeque<>();
        pending.add(new JsonNode[] {reader, writer});
        while (!pending.isEmpty()) {
            JsonNode left = pending.element()[0];
            JsonNode right = pending.remove()[1];
            if (left instanceof JsonSchemaBundler.Link from && right instanceof JsonSchemaBundler.Link to) {
                if (followed.add(key(from, List.of(to)))) {
                    pending.add(new JsonNode[] {from.target(), to.target()});
                }
            } else if (left.isContainer()
                    ? left.getNodeType() != right.getNodeType() || left.size() != right.size()
                    : !left.equals(right)) {
                return false;
            }
            steps.spend(1L + left.size());
            left.properties()
                    .forEach(entry -> pending.add(new JsonNode[] {entry.getValue(), right.path(entry.getKey())}));
            for (int i = 0; left.isArray() && i < left.size(); i++) {
                pending.add(new JsonNode[] {left.get(i), right.get(i)});
            }
        }
        return true;
    }

    private List<Integer> key(JsonNode reader, List<JsonNode> writer) {
        return Stream.concat(Stream.of(reader), writer.stream())
                .map(node -> ids.computeIfAbsent(node, any -> ids.size()))
                .toList();
    }
}
