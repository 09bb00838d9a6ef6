package io.splashdam.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.schemas.format.SchemaType;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the arguments of a request. Each method throws a {@link Refusal} that names an invalid argument.
 *
 * @param pattern the segments of the route, which give names to those of the path
 */
record Call(Request request, List<String> pattern, Access access) {
    private static final int MAX_SUBJECT_CHARS = 1_000;

    /** Returns the subject of the path, which the user may read, or {@link Settings#GLOBAL} if the route has none. */
    String subject() {
        return pattern.contains("{subject}") ? readable(segment("{subject}")) : Settings.GLOBAL;
    }

    private String readable(String subject) {
        if (subject.isEmpty()
                || subject.length() > MAX_SUBJECT_CHARS
                || subject.chars().anyMatch(Character::isISOControl)) {
            throw new Refusal(
                    Refusal.INVALID_SUBJECT,
                    "A subject has 1 to " + MAX_SUBJECT_CHARS + " characters, and no control characters.");
        }
        if (subject.startsWith(":.")) {
            throw new Refusal(
                    Refusal.INVALID_SUBJECT, "Subject '" + subject + "' names a context; contexts are not supported.");
        }
        access.requireRead(subject);
        return subject;
    }

    int version() {
        String text = segment("{version}");
        int number = text.equals("latest") ? Catalog.LATEST : number(text, 0);
        if (number < 1 && number != Catalog.LATEST) {
            throw new Refusal(
                    Refusal.INVALID_VERSION, "The version '" + text + "' is neither a positive number nor 'latest'.");
        }
        return number;
    }

    /** Returns 0, which no schema has, unless the id is a number. */
    int id() {
        return number(segment("{id}"), 0);
    }

    private String segment(String name) {
        return request.path().get(pattern.indexOf(name));
    }

    private static int number(String text, int otherwise) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }

    /** Returns a parameter of the query, or an empty text. */
    String parameter(String name) {
        return parameters(name).stream().findFirst().orElse("");
    }

    List<String> parameters(String name) {
        return Stream.of(Objects.requireNonNullElse(request.uri().getRawQuery(), "")
                        .split("&", -1))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> URLDecoder.decode(pair.substring(name.length() + 1), UTF_8))
                .toList();
    }

    boolean isSet(String parameter) {
        return Boolean.parseBoolean(parameter(parameter));
    }

    /** Returns the part of a list that the parameters {@code offset} and {@code limit} select. */
    <T> List<T> page(Stream<T> all) {
        int limit = number(parameter("limit"), -1);
        return all.skip(Math.max(0, number(parameter("offset"), 0)))
                .limit(limit < 0 ? Long.MAX_VALUE : limit)
                .toList();
    }

    Submission submission() {
        String subject = subject();
        JsonNode body = Json.object(request.body());
        List<Schema.Reference> references = new ArrayList<>();
        for (JsonNode each : body.path("references")) {
            var reference =
                    new Schema.Reference(text(each, "name"), readable(text(each, "subject")), integer(each, "version"));
            if (references.stream().anyMatch(other -> other.name().equals(reference.name()))) {
                throw new Refusal(Refusal.INVALID_SCHEMA, "Two references have the name '" + reference.name() + "'.");
            }
            references.add(reference);
        }
        SchemaType type = constant(body, "schemaType", SchemaType.class, Refusal.INVALID_SCHEMA);
        return new Submission(
                subject,
                type == null ? SchemaType.AVRO : type,
                text(body, "schema"),
                references,
                Math.max(0, integer(body, "id")),
                Math.max(0, integer(body, "version")),
                isSet("normalize"),
                object(body, "metadata"),
                object(body, "ruleSet"));
    }

    private static @Nullable String object(JsonNode body, String field) {
        if (!body.hasNonNull(field)) {
            return null;
        }
        if (!(body.get(field) instanceof ObjectNode object)) {
            throw new Refusal(Refusal.INVALID_SCHEMA, "The field " + field + " is not an object.");
        }
        object.removeIf(part -> part.isNull() || (part.isContainer() && part.isEmpty()));
        return object.isEmpty() ? "" : Json.sorted(object);
    }

    /** Returns the settings that the body of a request for {@code /config} changes. */
    Settings config() {
        JsonNode body = Json.object(request.body());
        body.propertyNames().forEach(field -> {
            if (!field.equals("compatibility") && !field.equals("normalize")) {
                refuseIfUsed(body, field, Refusal.INVALID_CONFIG);
            }
        });
        var given = new Settings(
                constant(body, "compatibility", Settings.Compatibility.class, Refusal.INVALID_CONFIG),
                body.hasNonNull("normalize") ? body.get("normalize").asBoolean(false) : null,
                null);
        if (given.equals(Settings.NONE)) {
            throw new Refusal(Refusal.INVALID_CONFIG, "The field compatibility is missing.");
        }
        return given;
    }

    Settings.Mode mode() {
        Settings.Mode mode = constant(Json.object(request.body()), "mode", Settings.Mode.class, Refusal.INVALID_MODE);
        if (mode == null) {
            throw new Refusal(Refusal.INVALID_MODE, "The field mode is missing.");
        }
        return mode;
    }

    private static void refuseIfUsed(JsonNode body, String field, int code) {
        if (isUsed(body.path(field))) {
            throw new Refusal(code, "The field " + field + " is not supported by this registry; leave it out.");
        }
    }

    /** Some clients send all fields that they know, with empty values. */
    private static boolean isUsed(JsonNode value) {
        return value.isContainer()
                ? value.valueStream().anyMatch(Call::isUsed)
                : value.asBoolean(!value.asString("").isEmpty());
    }

    private static String text(JsonNode object, String field) {
        if (!object.path(field).isString()) {
            throw new Refusal(Refusal.INVALID_SCHEMA, "The field " + field + " is missing or is not a string.");
        }
        return object.get(field).stringValue();
    }

    /** Returns 0 if the field is missing. */
    private static int integer(JsonNode object, String field) {
        if (object.hasNonNull(field) && !object.get(field).isInt()) {
            throw new Refusal(Page.BAD_REQUEST, "The field " + field + " is not a whole number of 32 bits.");
        }
        return object.path(field).intValue(0);
    }

    private static <E extends Enum<E>> @Nullable E constant(JsonNode object, String field, Class<E> type, int code) {
        String text = object.path(field).asString("");
        for (E constant : type.getEnumConstants()) {
            if (constant.name().equalsIgnoreCase(text)) {
                return constant;
            }
        }
        if (isUsed(object.path(field))) {
            throw new Refusal(
                    code, "The field " + field + " must be one of " + Arrays.toString(type.getEnumConstants()) + ".");
        }
        return null;
    }
}
