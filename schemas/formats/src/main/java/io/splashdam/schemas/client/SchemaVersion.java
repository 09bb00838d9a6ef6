package io.splashdam.schemas.client;

import io.splashdam.schemas.format.References;
import io.splashdam.schemas.format.SchemaType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A schema as a registry returns it. Subject, version and id are empty or 0 if the response does not have them. */
public record SchemaVersion(
        String subject,
        int version,
        int id,
        SchemaType type,
        String text,
        List<Reference> references,
        JsonNode metadata,
        JsonNode ruleSet)
        implements References.Target<SchemaVersion.Reference> {
    /** Gives the name of an import its meaning. */
    public record Reference(String name, String subject, int version) implements References.Link {}

    /** Reads a response. */
    public static SchemaVersion of(JsonNode json) {
        List<Reference> references = new ArrayList<>();
        for (JsonNode each : json.path("references")) {
            references.add(new Reference(
                    each.path("name").asString(""),
                    each.path("subject").asString(""),
                    each.path("version").asInt(0)));
        }
        String type = json.path("schemaType").asString("AVRO");
        return new SchemaVersion(
                json.path("subject").asString(""),
                json.path("version").asInt(0),
                json.path("id").asInt(0),
                Arrays.stream(SchemaType.values())
                        .filter(each -> each.name().equals(type))
                        .findFirst()
                        .orElseThrow(() -> new RegistryRefusal(422, "The schema type " + type + " is not supported")),
                json.path("schema").asString(""),
                List.copyOf(references),
                json.path("metadata"),
                json.path("ruleSet"));
    }

    /** Returns true if writers must run rules, which may encrypt fields. Migration rules concern only readers. */
    boolean hasWriteRules() {
        return Stream.of("domainRules", "encodingRules")
                .flatMap(kind -> ruleSet.path(kind).valueStream())
                .anyMatch(rule -> !rule.path("disabled").asBoolean(false)
                        && !rule.path("mode").asString("").equals("READ"));
    }

    /** Returns the body of a request that registers, looks up or checks a schema. It may be changed. */
    public static Map<String, Object> request(SchemaType type, String text, List<Reference> references) {
        return new LinkedHashMap<>(Map.of("schemaType", type, "schema", text, "references", references));
    }
}
