package io.splashdam.schemas.client;

import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.SchemaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A schema together with the schemas that it refers to, independent of any registry.
 *
 * @param files each after those that it imports; the last one is the schema itself
 */
public record SchemaFiles(SchemaType type, List<File> files) {
    /**
     * One schema.
     *
     * @param name the name by which others import it, which is also its subject
     */
    public record File(String name, String text, List<String> imports) {}

    /** Returns a schema without references. */
    public static SchemaFiles of(SchemaType type, String text) {
        return new SchemaFiles(type, List.of(new File("", text, List.of())));
    }

    /** Parses the schema; see {@link SchemaType#parse}. */
    public ParsedSchema parse() {
        Map<String, String> references = new LinkedHashMap<>();
        imported().forEach(file -> references.put(file.name(), file.text()));
        return type.parse(root().text(), references);
    }

    /** Returns the schema itself. */
    public File root() {
        return files.getLast();
    }

    /** Returns all files but the schema itself. */
    public List<File> imported() {
        return files.subList(0, files.size() - 1);
    }
}
