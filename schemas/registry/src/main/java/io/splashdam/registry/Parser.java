package io.splashdam.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.registry.Catalog.Version;
import io.splashdam.registry.Schema.Reference;
import io.splashdam.schemas.format.InvalidSchemaException;
import io.splashdam.schemas.format.ParsedSchema;
import io.splashdam.schemas.format.SchemaType;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses schemas with the texts that they refer to. Nothing is cached, so only the schemas of one request are in memory. */
record Parser(Catalog catalog) {
    /** Holds a schema of a request. It has no id yet. */
    record Candidate(Schema schema, ParsedSchema parsed) {}

    /** Parses a schema of a request, or throws a {@link Refusal}. */
    Candidate candidate(Submission submitted, boolean isNormalized, boolean mayReferToDeleted) {
        List<Reference> references = submitted.references().stream()
                .map(each -> new Reference(
                        each.name(),
                        each.subject(),
                        target(each, mayReferToDeleted).number()))
                .toList();
        ParsedSchema parsed = parse(submitted.type(), submitted.text(), references, "");
        parsed = isNormalized ? parsed.normalized() : parsed;
        return new Candidate(
                new Schema(0, submitted.type(), parsed.text(), references, digest(parsed, references)), parsed);
    }

    ParsedSchema parse(Schema stored) {
        return parse(stored.type(), stored.text(), stored.references(), "Stored schema " + stored.id() + ": ");
    }

    private ParsedSchema parse(SchemaType type, String text, List<Reference> references, String failure) {
        Map<String, String> texts = new LinkedHashMap<>();
        Set<String> visited = new HashSet<>();
        references.forEach(each -> collect(each, references, visited, texts));
        try {
            return type.parse(text, texts);
        } catch (InvalidSchemaException e) {
            throw new Refusal(Refusal.INVALID_SCHEMA, failure + e.getMessage());
        }
    }

    /** Adds a text after those that it refers to. If a name is used with two versions, a direct reference decides. */
    private void collect(Reference reference, List<Reference> direct, Set<String> visited, Map<String, String> texts) {
        if (!visited.add(reference.name())) {
            return;
        }
        if (visited.size() > SchemaType.MAX_REFERENCES) {
            throw new Refusal(
                    Refusal.INVALID_SCHEMA, "The schema has more than " + SchemaType.MAX_REFERENCES + " references.");
        }
        Reference chosen = direct.stream()
                .filter(each -> each.name().equals(reference.name()))
                .findFirst()
                .orElse(reference);
        Schema schema = target(chosen, true).schema();
        schema.references().forEach(each -> collect(each, direct, visited, texts));
        texts.put(reference.name(), schema.text());
    }

    private Version target(Reference reference, boolean withDeleted) {
        Version version = catalog.version(reference.subject(), reference.version(), withDeleted);
        if (version == null) {
            throw new Refusal(
                    Refusal.INVALID_SCHEMA,
                    "The reference '" + reference.name() + "' names version " + reference.version() + " of '"
                            + reference.subject() + "', which does not exist; register it first.");
        }
        return version;
    }

    /** Includes the ids of the references, because a version number can be used again after a permanent deletion. */
    private String digest(ParsedSchema parsed, List<Reference> references) {
        var content = new StringBuilder(parsed.type().name());
        references.stream().sorted(Comparator.comparing(Reference::name)).forEach(each -> {
            int id = target(each, true).schema().id();
            for (Object part : List.of(each.name(), each.subject(), each.version(), id)) {
                content.append(' ').append(part.toString().length()).append(':').append(part);
            }
        });
        try {
            byte[] bytes =
                    content.append('\n').append(parsed.identity()).toString().getBytes(UTF_8);
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-256", e);
        }
    }
}
