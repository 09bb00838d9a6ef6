package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.splashdam.schemas.format.RandomPairsTest.Choices;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.databind.JsonNode;

/** The validator decides. It gets the submitted schemas, so it also checks their translation into a bundle. */
final class RandomJson implements RandomPairsTest.RandomFormat {
    private static final SchemaRegistry VALIDATORS = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    private static final List<String> SCALARS =
            List.of("null", "true", "false", "0", "1", "2", "4", "1.5", "''", "'a'", "'b'", "'ab'");

    @Override
    public String schema(Choices choices) {
        boolean isNew = choices.pick("draft", 2) == 0;
        String draft = isNew ? "'$schema':'https://json-schema.org/draft/2020-12/schema'," : "";
        return ("{" + draft + "'allOf':[" + schema(choices, "r", isNew) + "],'definitions':{'d':"
                        + schema(choices, "dd", isNew) + "}}")
                .replace('\'', '"');
    }

    private static String schema(Choices choices, String at, boolean isNew) {
        List<String> keywords = new ArrayList<>();
        List<String> children = at.length() > 2
                ? List.of()
                : Stream.of("0", "1", "2")
                        .map(i -> schema(choices, at + i, isNew))
                        .toList();
        switch (choices.pick(at + "kind", children.isEmpty() ? 5 : 13)) {
            case 0 ->
                keywords.add("'type':"
                        + choices.pick(
                                at + "type",
                                "'null'",
                                "'boolean'",
                                "['string','null']",
                                "['integer','string']",
                                "'object'"));
            case 1 ->
                keywords.add(choices.pick(
                        at + "enum",
                        "'const':1",
                        "'const':'a'",
                        "'enum':[1,2]",
                        "'enum':['a','b',1,null]",
                        "'enum':[true,[],{}]"));
            case 2 ->
                keywords.addAll(List.of(
                        choices.pick(at + "number", "'type':'integer'", "'type':'number'", ""),
                        choices.pick(at + "lower", "", "'minimum':1", "'exclusiveMinimum':1", "'minimum':0"),
                        choices.pick(
                                at + "upper",
                                "",
                                "'maximum':2",
                                "'exclusiveMaximum':2",
                                "'multipleOf':2",
                                "'multipleOf':4")));
            case 3 ->
                keywords.addAll(List.of(
                        choices.pick(at + "string", "'type':'string'", ""),
                        choices.pick(
                                at + "length",
                                "",
                                "'minLength':1",
                                "'maxLength':1",
                                "'maxLength':2",
                                "'pattern':'^a'",
                                "'pattern':'b'")));
            case 4 ->
                keywords.add(
                        at.startsWith("d")
                                ? "'items':{'$ref':'#'}"
                                : "'$ref':'#/definitions/d'" + choices.pick(at + "sibling", "", ",'type':'string'"));
            case 5, 6, 7 ->
                keywords.addAll(List.of(
                        choices.pick(at + "object", "'type':'object'", "'type':'object'", ""),
                        choices.pick(at + "properties", "", "'properties':{'a':%s}", "'properties':{'a':%s,'b':%s}")
                                .formatted(children.toArray()),
                        choices.pick(
                                        at + "required",
                                        "",
                                        "",
                                        "'required':['a']",
                                        "'required':['a','b']",
                                        "'maxProperties':1",
                                        "'patternProperties':{'b':%3$s}")
                                .formatted(children.toArray()),
                        choices.pick(
                                        at + "additional",
                                        "",
                                        "'additionalProperties':false",
                                        "'additionalProperties':%3$s",
                                        "'unevaluatedProperties':false")
                                .formatted(children.toArray())));
            case 8 ->
                keywords.addAll(List.of(
                        choices.pick(at + "array", "'type':'array'", ""),
                        choices.pick(
                                        at + "items",
                                        "'items':%s",
                                        isNew ? "'prefixItems':[%s]" : "'items':[%s]",
                                        isNew ? "'prefixItems':[%s],'items':%s" : "'items':[%s],'additionalItems':%s")
                                .formatted(children.toArray()),
                        choices.pick(
                                        at + "count",
                                        "",
                                        "'minItems':1",
                                        "'maxItems':1",
                                        "'uniqueItems':true",
                                        "'contains':%3$s")
                                .formatted(children.toArray())));
            case 9 ->
                keywords.add(choices.pick(at + "logic", "'not':%s", "'if':%s,'then':%s", "'if':%s,'then':%s,'else':%s")
                        .formatted(children.toArray()));
            default ->
                keywords.add(choices.pick(at + "of", "'anyOf':", "'oneOf':", "'oneOf':", "'allOf':")
                        + children.subList(0, 1 + choices.pick(at + "branches", 3)));
        }
        return keywords.stream().filter(keyword -> !keyword.isEmpty()).collect(Collectors.joining(",", "{", "}"));
    }

    @Override
    public int writeAndRead(ParsedSchema writer, ParsedSchema reader, SplittableRandom random) {
        Schema written = VALIDATORS.getSchema(((JsonSchema) writer).tree());
        Schema read = VALIDATORS.getSchema(((JsonSchema) reader).tree());
        int count = 0;
        for (int i = 0; i < 100; i++) {
            JsonNode document = Json.readDocument(document(random, 0).replace('\'', '"'));
            boolean isValid = written.validate(document, OutputFormat.BOOLEAN);
            assertThat(accepts((JsonSchema) writer, document))
                    .as("the bundle for %s", document)
                    .isEqualTo(isValid);
            if (isValid) {
                assertThat(read.validate(document)).as("%s", document).isEmpty();
                count++;
            }
        }
        return count;
    }

    private static boolean accepts(JsonSchema schema, JsonNode document) {
        try {
            schema.validate(document);
            return true;
        } catch (SerializationException e) {
            return false;
        }
    }

    private static String document(SplittableRandom random, int depth) {
        return switch (random.nextInt(4 + 4 * depth * depth)) {
            case 0, 1 ->
                Stream.of("a", "b", "c")
                        .filter(name -> random.nextInt(name.equals("c") ? 4 : 2) == 0)
                        .map(name -> "'" + name + "':" + document(random, depth + 1))
                        .collect(Collectors.joining(",", "{", "}"));
            case 2 ->
                IntStream.range(0, random.nextInt(3))
                        .mapToObj(i -> document(random, depth + 1))
                        .toList()
                        .toString();
            default -> SCALARS.get(random.nextInt(SCALARS.size()));
        };
    }
}
