package io.splashdam.app.schemas;

import static io.splashdam.schemas.client.RegistryClient.segment;

import com.fasterxml.jackson.databind.JsonNode;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.SchemaVersion;
import io.splashdam.schemas.format.InvalidSchemaException;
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

/**
 * Copies one registry into another, with its ids and versions. It compares both first, and writes only what is missing,
 * so it can be repeated. An interrupted copy leaves the target in the mode IMPORT, in which no client can take an id.
 */
final class RegistryCopy {
    private static final int MAX_SHOWN_CONFLICTS = 20;

    private final RegistryClient source;
    private final RegistryClient target;
    private final Progress progress;

    /** Counts versions, for the report. */
    record Result(int subjects, int imported, int present) {}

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
                throw CommandFailure.notFound(
                        "a schema refers to " + name + ", which its registry does not list", "nothing was imported");
            }
            return found;
        }

        String identity(SchemaVersion schema) {
            return schema.type() + RegistryClient.parse(schema, this::resolve).identity() + schema.references();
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
        String mode = target.send("GET", "/mode", null).path("mode").asText();
        target.send("PUT", "/mode?force=true", Map.of("mode", "IMPORT"));
        write(missing, from);
        // A version cannot be deleted before those that refer to it.
        List<Name> deleted = new ArrayList<>(ordered);
        deleted.removeIf(name -> from.visible().contains(name)
                || (to.versions().containsKey(name) && !to.visible().contains(name)));
        Collections.reverse(deleted);
        deleted.forEach(name -> target.find("DELETE", versions(name.subject()) + "/" + name.version(), null));
        configs.forEach(this::configure);
        target.send("PUT", "/mode", Map.of("mode", mode.equals("IMPORT") ? "READWRITE" : mode));
        return new Result(from.subjects().size(), missing.size(), ordered.size() - missing.size());
    }

    private Content read(RegistryClient registry, String role) {
        var content = new Content(new ArrayList<>(), new LinkedHashMap<>(), new HashSet<>());
        JsonNode subjects = registry.send("GET", "/subjects?deleted=true", null);
        for (JsonNode each : subjects) {
            String subject = each.asText();
            for (JsonNode number : registry.send("GET", versions(subject) + "?deleted=true", null)) {
                content.versions().put(new Name(subject, number.asInt()), registry.version(subject, number.asText()));
                progress.print(() ->
                        "read " + content.subjects().size() + " of " + subjects.size() + " subjects of the " + role);
            }
            registry.find("GET", versions(subject), null)
                    .forEach(number -> content.visible().add(new Name(subject, number.asInt())));
            content.subjects().add(subject);
        }
        return content;
    }

    private static void expectNoConflicts(Content from, Content to) {
        Map<Integer, String> identities = new HashMap<>();
        to.versions().values().forEach(schema -> identities.computeIfAbsent(schema.id(), id -> to.identity(schema)));
        List<String> conflicts = new ArrayList<>();
        from.versions().forEach((name, schema) -> {
            SchemaVersion present = to.versions().get(name);
            try {
                String identity = from.identity(schema);
                if (present != null && present.id() != schema.id()) {
                    conflicts.add(name + " has the id " + schema.id() + ", but " + present.id() + " in the target");
                } else if (!identities
                        .computeIfAbsent(schema.id(), id -> identity)
                        .equals(identity)) {
                    conflicts.add(name + " has the id " + schema.id() + ", which already belongs to another schema");
                }
            } catch (InvalidSchemaException e) {
                conflicts.add(name + " is not supported: " + e.getMessage());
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

    private void write(List<Name> missing, Content from) {
        for (int i = 0; i < missing.size(); i++) {
            Name name = missing.get(i);
            SchemaVersion schema = Objects.requireNonNull(from.versions().get(name));
            Map<String, Object> request = SchemaVersion.request(schema.type(), schema.text(), schema.references());
            request.putAll(Map.of("id", schema.id(), "version", name.version()));
            target.send("POST", versions(name.subject()), request);
            int done = i + 1;
            progress.print(() -> "imported " + done + " of " + missing.size() + " versions");
        }
    }

    private void configure(String path, JsonNode config) {
        Map<String, JsonNode> settings = new HashMap<>();
        Map.of("compatibilityLevel", "compatibility", "normalize", "normalize").forEach((read, written) -> {
            if (config.hasNonNull(read)) {
                settings.put(written, config.get(read));
            }
        });
        if (!settings.isEmpty()) {
            target.send("PUT", path, settings);
        }
    }

    private static String versions(String subject) {
        return "/subjects" + segment(subject) + "/versions";
    }
}
