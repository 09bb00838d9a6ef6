package io.splashdam.console.schemas;

import io.splashdam.broker.access.Permissions;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.watch.Subject;
import io.splashdam.schemas.client.SchemaVersion;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Serves the subjects that the ACLs of the broker let a user read, also those of another registry. Thread-safe. */
public record SchemasApi(Schemas schemas) {
    record Row(String name, @Nullable String topic) {}

    record Details(JsonNode versions, String compatibility, SchemaVersion schema) {}

    public void addTo(Routes routes) {
        routes.get("schemas", this::list);
        routes.get("schemas/{subject}", this::details);
        routes.get("schema-ids/{id}", this::versionOfId);
    }

    private Listing<Row> list(Call call) {
        String topic = call.text("topic");
        Stream<Row> subjects = schemas.find("/subjects")
                .valueStream()
                .map(JsonNode::asString)
                .filter(call.user()::allowsSubject)
                .sorted()
                .map(name -> new Row(name, Permissions.topicOfSubject(name)))
                .filter(subject -> topic.isEmpty() || topic.equals(subject.topic()));
        return Listing.of(call, subjects, Row::name, Map.of());
    }

    private Details details(Call call) {
        String subject = call.path("subject");
        if (!call.user().allowsSubject(subject)) {
            call.user().require(Permission.ofTopic(String.valueOf(Permissions.topicOfSubject(subject))));
        }
        long number = call.number("version", 0, Integer.MAX_VALUE);
        String segment = "/" + Subject.encode(subject);
        String versions = "/subjects" + segment + "/versions";
        JsonNode found = schemas.find(versions + (number == 0 ? "/latest" : "/" + number + "?deleted=true"));
        // Another registry may know the subject by several names.
        if (!found.path("subject").asString("").equals(subject)) {
            throw Refusal.notFound(
                    "The subject " + subject + " has no version" + (number == 0 ? "." : " " + number + "."));
        }
        JsonNode config = schemas.find("/config" + segment + "?defaultToGlobal=true");
        return new Details(
                schemas.find(versions), config.path("compatibilityLevel").asString(""), SchemaVersion.of(found));
    }

    /** An id can have many subjects, so the one of the parameter {@code subject} is preferred. */
    private JsonNode versionOfId(Call call) {
        String id = call.path("id").matches("\\d{1,10}") ? call.path("id") : "0";
        return schemas.find("/schemas/ids/" + id + "/versions?deleted=true")
                .valueStream()
                .filter(each -> call.user().allowsSubject(each.path("subject").asString("")))
                .reduce((first, other) ->
                        other.path("subject").asString("").equals(call.text("subject")) ? other : first)
                .orElseThrow(() -> Refusal.notFound("No subject that you may read has this id."));
    }
}
