package io.splashdam.schemas.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A JSON Schema of the drafts 4, 6, 7, 2019-09 or 2020-12. The default is draft 7. */
public final class JsonSchema implements ParsedSchema {
    private final JsonNode tree;
    private final JsonNode bundle;
    private final String text;
    private final String identity;

    /** Created by the first validation, because a registry needs none. */
    private volatile @Nullable JsonValidator validator;

    private volatile @Nullable Map<String, String> rowTypes;

    private JsonSchema(JsonNode tree, JsonNode bundle) {
        this.tree = tree;
        this.bundle = bundle;
        this.text = tree.toString();
        this.identity = Json.sorted(tree);
    }

    static ParsedSchema parse(String text, Map<String, String> references) {
        JsonSchemaBundler bundler = new JsonSchemaBundler();
        JsonNode tree = bundler.add("", text);
        references.forEach(bundler::add);
        try {
            return new JsonSchema(tree, bundler.bundle(tree));
        } catch (RuntimeException e) {
            throw InvalidSchemaException.of(e, "");
        }
    }

    /** Returns a copy of the schema as it was submitted. */
    public JsonNode tree() {
        return tree.deepCopy();
    }

    /**
     * Checks that the schema accepts a document.
     *
     * @throws org.apache.kafka.common.errors.SerializationException if it does not; the message names the field
     */
    public void validate(JsonNode document) {
        JsonValidator current = validator;
        if (current == null) {
            current = JsonValidator.ofBundle(bundle);
            validator = current;
        }
        current.validate(document);
    }

    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public ParsedSchema normalized() {
        return new JsonSchema(Json.readSchema(identity), bundle);
    }

    @Override
    public String serialized() {
        return text;
    }

    @Override
    public String resolvedIdentity() {
        return Json.sorted(bundle);
    }

    @Override
    public UnaryOperator<byte[]> converterFrom(ParsedSchema writer, String message) {
        return payload -> fromJson(new String(payload, UTF_8), null);
    }

    @Override
    public List<String> whyCannotRead(ParsedSchema writer, Steps shared) {
        return writer instanceof JsonSchema other
                ? JsonSchemaRules.whyCannotRead(bundle, other.bundle, shared)
                : Comparison.otherFormat(this, writer);
    }

    /** Returns the document on one line. It is not validated, because producers are free not to validate. */
    @Override
    public String toJson(ByteBuffer payload) {
        return Json.readDocument(Json.utf8(payload.duplicate())).toString();
    }

    @Override
    public Map<String, String> rowTypes(ByteBuffer payload) {
        Map<String, String> types = rowTypes;
        if (types == null) {
            types = RowTypes.OfJson.fields(bundle);
            rowTypes = types;
        }
        return types;
    }

    @Override
    public byte[] fromJson(String json, @Nullable String message) {
        JsonNode document = Json.readDocument(json);
        validate(document);
        return document.toString().getBytes(UTF_8);
    }
}
