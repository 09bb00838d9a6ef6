package io.splashdam.app.schemas;

import io.splashdam.schemas.client.SchemaFiles;
import io.splashdam.schemas.format.InvalidSchemaException;
import io.splashdam.schemas.format.ProtobufSchema;
import io.splashdam.schemas.format.References;
import io.splashdam.schemas.format.SchemaType;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads a schema and the files that it refers to. The parser reports the references that have no file. */
final class SchemaFileReader {
    private static final Map<String, SchemaType> BY_EXTENSION =
            Map.of("avsc", SchemaType.AVRO, "proto", SchemaType.PROTOBUF, "json", SchemaType.JSON);
    private static final Pattern IMPORT =
            Pattern.compile("(?:^|;)\\s*import\\s+(?:public\\s+|weak\\s+)?[\"']([^\"']+)", Pattern.MULTILINE);

    private final SchemaType type;
    private final Path rootFolder;
    private final List<SchemaFiles.File> files = new ArrayList<>();
    private final Map<String, Path> begun = new HashMap<>();

    private SchemaFileReader(SchemaType type, Path rootFolder) {
        this.rootFolder = rootFolder;
        this.type = type;
    }

    /** Returns a valid schema, or throws a {@link CommandFailure}. */
    static SchemaFiles read(Path file) {
        SchemaType type = BY_EXTENSION.get(file.toString().replaceFirst(".*\\.", ""));
        if (type == null) {
            throw CommandFailure.usage(
                    "the format of " + file + " is unknown", "its name must end with .avsc, .proto or .json");
        }
        var reader =
                new SchemaFileReader(type, file.toAbsolutePath().normalize().resolveSibling(""));
        reader.add("", file);
        var schema = new SchemaFiles(type, reader.files);
        try {
            var _ = schema.parse();
        } catch (InvalidSchemaException e) {
            throw CommandFailure.usage(file + ": " + e.getMessage(), "");
        }
        return schema;
    }

    private void add(String name, Path file) {
        String text = text(file);
        List<String> imports = new ArrayList<>();
        for (String reference : references(text)) {
            Path found = find(reference, file.toAbsolutePath().resolveSibling(""));
            if (found == null) {
                continue;
            }
            Path real = found.normalize();
            boolean isOther = type == SchemaType.JSON
                    && !begun.getOrDefault(reference, real).equals(real);
            String key = isOther ? name + References.SCOPE + reference : reference;
            if (begun.size() <= SchemaType.MAX_REFERENCES && begun.putIfAbsent(key, real) == null) {
                requireInProject(reference, real);
                add(key, real);
            }
            // A file that has begun and not ended is part of a cycle.
            if (files.stream().anyMatch(each -> each.name().equals(key))) {
                imports.add(key);
            }
        }
        files.add(new SchemaFiles.File(name, text, imports));
    }

    /** Any JSON object is a schema, so a reference could publish a file with passwords. */
    private void requireInProject(String reference, Path file) {
        if (type == SchemaType.JSON
                && !file.startsWith(rootFolder)
                && !file.startsWith(Path.of("").toAbsolutePath())) {
            throw CommandFailure.usage(
                    "the $ref " + reference + " leads out of the schema's folder and the working directory",
                    "if " + file + " is to be registered, run the command in a folder that contains it");
        }
    }

    private Set<String> references(String text) {
        Set<String> names = new LinkedHashSet<>();
        switch (type) {
            case PROTOBUF ->
                IMPORT.matcher(text)
                        .results()
                        .map(each -> each.group(1))
                        .filter(each -> !ProtobufSchema.isBuiltIn(each))
                        .forEach(names::add);
            case JSON ->
                json(text)
                        .findValues("$ref")
                        .forEach(each -> names.add(each.asString("").replaceFirst("#.*", "")));
            case AVRO -> addAvroNames(json(text), "", new HashSet<>(), names);
        }
        names.remove("");
        return names;
    }

    private static void addAvroNames(JsonNode type, String namespace, Set<String> defined, Set<String> used) {
        if (type.isArray()) {
            type.forEach(branch -> addAvroNames(branch, namespace, defined, used));
        } else if (type.isObject()) {
            String name = type.has("name") ? fullName(type, namespace) : namespace + ".";
            defined.add(name);
            String inner = name.substring(0, Math.max(0, name.lastIndexOf('.')));
            List.of("type", "items", "values").forEach(part -> addAvroNames(type.path(part), inner, defined, used));
            type.path("fields").forEach(field -> addAvroNames(field.path("type"), inner, defined, used));
        } else if (!type.asString("")
                        .matches("|null|boolean|int|long|float|double|bytes|string|record|error|enum|array|map|fixed")
                && !defined.contains(fullName(type.asString(""), namespace))) {
            used.add(fullName(type.asString(""), namespace));
        }
    }

    private static String fullName(JsonNode definition, String namespace) {
        return fullName(
                definition.path("name").asString(""),
                definition.path("namespace").asString(namespace));
    }

    private static String fullName(String name, String namespace) {
        return name.contains(".") || namespace.isEmpty() ? name : namespace + "." + name;
    }

    /** Imports of Protobuf are relative to the root of the project, which is one of the folders above. */
    private @Nullable Path find(String reference, Path folder) {
        if (type != SchemaType.AVRO) {
            return (type == SchemaType.JSON
                            ? Stream.of(folder)
                            : Stream.of(rootFolder, folder)
                                    .flatMap(start -> Stream.iterate(start, each -> each != null, Path::getParent)))
                    .map(each -> each.resolve(reference))
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .orElse(null);
        }
        try (Stream<Path> neighbours = Files.list(folder)) {
            List<Path> found = neighbours
                    .filter(each -> each.toString().endsWith(".avsc")
                            && fullName(json(text(each)), "").equals(reference))
                    .sorted()
                    .toList();
            if (found.size() > 1) {
                throw CommandFailure.usage(reference + " is defined in each of " + found, "keep one in this folder");
            }
            return found.isEmpty() ? null : found.get(0);
        } catch (IOException e) {
            throw CommandFailure.unreadable(folder, e, "check its permissions");
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw CommandFailure.unreadable(file, e, "check its name and permissions");
        }
    }

    private static JsonNode json(String text) {
        try {
            return Json.read(text);
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }
}
