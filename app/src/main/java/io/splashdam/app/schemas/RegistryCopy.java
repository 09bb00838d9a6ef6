package io.splashdam.app.schemas;

import static io.splashdam.schemas.client.RegistryClient.segment;

import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.RegistryRefusal;
import io.splashdam.schemas.client.RegistryUnavailableException;
import io.splashdam.schemas.client.SchemaVersion;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Progress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Copies one registry into another, with its ids and versions. It compares both first, and writes only what is missing,
 * so it can be repeated. An interrupted copy leaves the target in the mode IMPORT, in which no client can take an id.
 */
final class RegistryCopy {
    private static final int MAX_SHOWN_CONFLICTS = 20;

    private final RegistryClient source;
    private final RegistryClient target;
    private final Progress progress;
    private final List<String> skipped = new ArrayList<>();
    private int highestId;

    /** Counts versions, for the report. */
    record Result(int subjects, int imported, int present, List<String> skipped) {}

    private record Name(String subject, int version) {
        @Override
        public String toString() {
            return "version " + version + " of " + subject;
        }
    }

    /** Holds all versions of a registry, including the soft-deleted ones, which records may still use. */
    private record Content(List<String> subjects, Map<Name, SchemaVersion> versions, Set<Name> visible) {
        SchemaVersion resolve(SchemaVersion.Reference reference) {
            var name = new Name(reference.subject(), reference.version());
            SchemaVersion found = versions.get(name);
            if (found == null) {
                throw new IllegalArgumentException("It refers to " + name + ", which is missing.");
            }
            return found;
        }

        String identity(SchemaVersion schema) {
            try {
                return schema.type()
                        + RegistryClient.parse(schema, this::resolve).identity()
                        + schema.references();
            } catch (IllegalArgumentException invalid) {
                // The target will refuse the schema, and say why.
                return schema.text();
            }
        }
    }

    RegistryCopy(RegistryClient source, RegistryClient target, Progress progress) {
        this.source = source;
        this.target = target;
        this.progress = progress;
    }

    Result run() {
        Content from = read(source, "source");
        Content to = read(target, "target");
        expectNoConflicts(from, to);
        Map<String, JsonNode> configs = new LinkedHashMap<>();
        configs.put("/config", source.send("GET", "/config", null));
        from.subjects()
                .forEach(subject -> configs.put(
                        "/config" + segment(subject), source.find("GET", "/config" + segment(subject), null)));

        Set<Name> ordered = new LinkedHashSet<>();
        from.versions().keySet().forEach(name -> addAfterReferences(name, from, new HashSet<>(), ordered));
        List<Name> missing = ordered.stream()
                .filter(name -> !to.versions().containsKey(name))
                .toList();
        String mode = target.send("GET", "/mode", null).path("mode").asString("");
        target.send("PUT", "/mode?force=true", Map.of("mode", "IMPORT"));
        int present = ordered.size() - missing.size();
        ordered.removeAll(write(missing, from));
        if (Stream.concat(ordered.stream().map(from.versions()::get), to.versions().values().stream())
                        .noneMatch(each -> each.id() == highestId)
                && highestId > 0) {
            reserveIds();
        }
        // A version cannot be deleted before those that refer to it.
        List<Name> deleted = new ArrayList<>(ordered);
        deleted.removeIf(name -> from.visible().contains(name)
                || (to.versions().containsKey(name) && !to.visible().contains(name)));
        Collections.reverse(deleted);
        deleted.forEach(name ->
                trySend("the deletion of " + name, "DELETE", versions(name.subject()) + "/" + name.version(), null));
        configs.forEach(this::configure);
        target.send("PUT", "/mode", Map.of("mode", mode.equals("IMPORT") ? "READWRITE" : mode));
        return new Result(from.subjects().size(), ordered.size() - present, present, skipped);
    }

    private Content read(RegistryClient registry, String role) {
        var content = new Content(new ArrayList<>(), new LinkedHashMap<>(), new HashSet<>());
        JsonNode subjects = registry.send("GET", "/subjects?deleted=true", null);
        for (JsonNode each : subjects) {
            String subject = each.asString("");
            if (subject.startsWith(":.")) {
                skipped.add("subject " + subject + " of the " + role + ": Contexts are not supported.");
                continue;
            }
            for (JsonNode number : registry.send("GET", versions(subject) + "?deleted=true", null)) {
                var name = new Name(subject, number.asInt(0));
                try {
                    JsonNode version = registry.send("GET", versions(subject) + "/" + number + "?deleted=true", null);
                    highestId = Math.max(highestId, version.path("id").asInt(0));
                    content.versions().put(name, SchemaVersion.of(version));
                } catch (RegistryRefusal e) {
                    skipped.add(name + " in the " + role + ": " + e.getMessage());
                }
                progress.print(() ->
                        "read " + content.subjects().size() + " of " + subjects.size() + " subjects of the " + role);
            }
            registry.find("GET", versions(subject), null)
                    .forEach(number -> content.visible().add(new Name(subject, number.asInt(0))));
            content.subjects().add(subject);
        }
        return content;
    }

    private void expectNoConflicts(Content from, Content to) {
        Map<Integer, String> identities = new HashMap<>();
        to.versions().values().forEach(schema -> identities.computeIfAbsent(schema.id(), id -> to.identity(schema)));
        List<String> conflicts = new ArrayList<>();
        from.versions().forEach((name, schema) -> {
            SchemaVersion present = to.versions().get(name);
            String identity = from.identity(schema);
            if (present != null && present.id() != schema.id()) {
                conflicts.add(name + " has the id " + schema.id() + ", but " + present.id() + " in the target");
            } else if (present != null
                    && present.ruleSet().isEmpty()
                    && schema.ruleSet().findValue("name") != null) {
                skipped.add("the rules of " + name + ": The target already has this id without rules.");
            } else if (!identities.computeIfAbsent(schema.id(), id -> identity).equals(identity)) {
                conflicts.add(name + " has the id " + schema.id() + ", which already belongs to another schema");
            }
        });
        if (!conflicts.isEmpty()) {
            throw CommandFailure.conflicts("nothing was imported, because of these conflicts (" + conflicts.size()
                    + " in all):\n  "
                    + String.join("\n  ", conflicts.subList(0, Math.min(conflicts.size(), MAX_SHOWN_CONFLICTS)))
                    + "\nImport into a registry before clients register their own schemas there.");
        }
    }

    private static void addAfterReferences(Name name, Content content, Set<Name> begun, Set<Name> ordered) {
        SchemaVersion schema = content.versions().get(name);
        if (schema != null && !ordered.contains(name) && begun.add(name)) {
            schema.references()
                    .forEach(each ->
                            addAfterReferences(new Name(each.subject(), each.version()), content, begun, ordered));
            ordered.add(name);
        }
    }

    /** Returns the versions that the target has refused. */
    private Set<Name> write(List<Name> missing, Content from) {
        Set<Name> refused = new HashSet<>();
        for (int i = 0; i < missing.size(); i++) {
            Name name = missing.get(i);
            SchemaVersion schema = Objects.requireNonNull(from.versions().get(name));
            Map<String, Object> request = SchemaVersion.request(schema.type(), schema.text(), schema.references());
            request.putAll(Map.of("id", schema.id(), "version", name.version()));
            request.putAll(Map.of("metadata", schema.metadata(), "ruleSet", schema.ruleSet()));
            request.values().removeIf(MissingNode.class::isInstance);
            if (!trySend(name + " with the id " + schema.id(), "POST", versions(name.subject()), request)) {
                refused.add(name);
            }
            int done = i + 1;
            progress.print(() -> "imported " + done + " of " + missing.size() + " versions");
        }
        return refused;
    }

    /** Records still contain the skipped ids, so new schemas must get higher ones. */
    private void reserveIds() {
        String subject = "splashdam-skipped-" + highestId;
        String schema = "{\"type\":\"fixed\",\"name\":\"Skipped\",\"size\":1}";
        if (trySend("the highest id", "POST", versions(subject), Map.of("id", highestId, "schema", schema))) {
            target.send("DELETE", "/subjects/" + subject, null);
            target.send("DELETE", "/subjects/" + subject + "?permanent=true", null);
        }
    }

    /** Returns false if the target refuses a request, which is then listed as skipped. */
    private boolean trySend(String what, String method, String path, @Nullable Object body) {
        try {
            target.find(method, path, body);
            return true;
        } catch (RegistryRefusal | RegistryUnavailableException e) {
            if (e instanceof RegistryUnavailableException away && away.status() != 422) {
                throw e;
            }
            skipped.add(what + ": " + e.getMessage());
            return false;
        }
    }

    private void configure(String path, JsonNode config) {
        config.forEachEntry((field, value) -> {
            boolean isSet = value.isContainer()
                    ? !value.isEmpty()
                    : value.asBoolean(!value.asString("").isEmpty());
            if (isSet || (field.equals("normalize") && value.isBoolean())) {
                trySend(
                        field + " of " + path,
                        "PUT",
                        path,
                        Map.of(field.replace("compatibilityLevel", "compatibility"), value));
            }
        });
    }

    private static String versions(String subject) {
        return "/subjects" + segment(subject) + "/versions";
    }
}
