package io.splashdam.registry;

import static io.splashdam.registry.Rest.avro;
import static io.splashdam.registry.Rest.body;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The routes and their rules, with the examples of Confluent's documentation of its REST API in mind. */
@Timeout(120)
class RestApiIT {
    private static final String USES_R = "{'type':'record','name':'Outer','fields':[{'name':'r','type':'R'}]}";
    private static final String REFERENCE = "'references':[{'name':'R','subject':'inner','version':1}]";

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"));
    private final Rest rest = new Rest(splashdam.schemaRegistryUrl());

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void aSchemaHasOneIdInAllSubjectsAndSpellings() {
        rest.register("a", "{ 'type' : 'string' }").is("{'id':1}");
        rest.register("a", "'string'").is("{'id':1}");
        rest.register("b%2Fc.proto", avro("x")).is("{'id':2}");
        rest.with("Confluent-Accept-Unknown-Properties", "true")
                .register("d", "'string'")
                .is("{'id':1,'version':1}");

        rest.get("/subjects/").is("['a','b/c.proto','d']");
        rest.get("/subjects?subjectPrefix=b").is("['b/c.proto']");
        rest.get("/subjects?offset=1&limit=1").is("['b/c.proto']");
        rest.get("/subjects/a/versions").is("[1]");
        rest.get("/schemas/ids/1").is("{'schema':'\\'string\\''}");
        rest.get("/schemas/ids/1/schema").is("'string'");
        rest.get("/schemas/ids/1/subjects").is("['a','d']");
        rest.get("/schemas/ids/1/versions").is("[{'subject':'a','version':1},{'subject':'d','version':1}]");
        rest.get("/schemas/types").is("['AVRO','PROTOBUF','JSON']");
        String version = "{'subject':'a','version':1,'id':1,'schema':'\\'string\\''}";
        List.of("1", "latest", "-1")
                .forEach(name -> rest.get("/subjects/a/versions/" + name).is(version));
        rest.get("/schemas?subjectPrefix=a&latestOnly=true").is("[" + version + "]");
        rest.send("POST", "/subjects/a", body("{'type':'string'}", "")).is(version);
        rest.get("/subjects/b%2Fc.proto/versions/1/schema").is(avro("x"));
    }

    @Test
    void refusalsHaveConfluentsCodesAndChangeNothing() {
        rest.register("s", avro("a")).id();
        long end = splashdam.client().endOffset("__schemas", 0);

        rest.register("s", avro("a", "price")).isRefused(409, "price", "version 1 of s", "BACKWARD");
        rest.register("s", "{'type':'object'}", "'schemaType':'JSON'").isRefused(409, "schemaType");
        rest.register("s", avro("a", "a")).isRefused(42201);
        rest.register("s", avro("a"), "'schemaType':'XML'").isRefused(42201, "schemaType");
        rest.register("s", avro("a"), "'metadata':'text'").isRefused(42201, "metadata");
        rest.register("t", avro("order date")).isRefused(42201, "order date");
        rest.register("t", USES_R, REFERENCE).isRefused(42201, "inner");
        rest.register("t", avro("a"), "'id':7").isRefused(42205, "IMPORT");
        rest.register(":.context:s", avro("a")).isRefused(42208, "context");
        rest.register("a%00b", avro("a")).isRefused(42208);
        rest.register("s", "x".repeat(3 << 20)).isRefused(413);
        rest.send("POST", "/subjects/s/versions", "{}").isRefused(42201, "schema");
        rest.send("POST", "/subjects/s/versions", "{").isRefused(400);
        rest.send("POST", "/subjects/s/versions", "{\"a\":[" + "1,".repeat(20_000) + "1]}")
                .isRefused(400);
        rest.send("POST", "/subjects/s", body(avro("b"), "")).isRefused(40403);
        rest.send("POST", "/subjects/t", body(avro("a"), "")).isRefused(40401);
        rest.get("/subjects/t/versions").isRefused(40401);
        rest.get("/subjects/t/versions/latest").isRefused(40401);
        rest.get("/subjects/s/versions/2").isRefused(40402);
        rest.get("/subjects/s/versions/0").isRefused(42202);
        rest.get("/schemas/ids/2").isRefused(40403);
        rest.get("/config/s").isRefused(40408);
        rest.get("/mode/s").isRefused(40409);
        rest.put("/config", "{'compatibility':'SOME'}").isRefused(42203, "FULL_TRANSITIVE");
        rest.put("/config", "{'compatibility':'NONE','alias':'t'}").isRefused(42203, "alias");
        rest.put("/mode", "{'mode':'SOME'}").isRefused(42204);
        rest.put("/mode", "{'mode':'IMPORT'}").isRefused(42205, "force");
        rest.get("/associations/resources/-/s").isRefused(404, "associations");
        rest.send("PATCH", "/config", "").isRefused(405);

        rest.register("s", avro("a"), "'metadata':{'tags':{}},'ruleSet':null,'references':null,'id':-1")
                .is("{'id':1}");
        assertThat(splashdam.client().endOffset("__schemas", 0)).isEqualTo(end);
    }

    /** The versions are (a) and (a?, b?), and the rest are the new schemas that each level accepts. */
    @ParameterizedTest
    @CsvSource({
        "NONE, a c;a b;b?;a c?;a? b? c",
        "BACKWARD, a b;b?;a c?",
        "BACKWARD_TRANSITIVE, b?;a c?",
        "FORWARD, a c;a b;b?;a c?;a? b? c",
        "FORWARD_TRANSITIVE, a c;a b;a c?;a? b? c",
        "FULL, a b;b?;a c?",
        "FULL_TRANSITIVE, a c?"
    })
    void eachLevelComparesItsVersionsAndDirections(String level, String accepted) {
        rest.register("s", avro("a")).id();
        rest.register("s", avro("a?", "b?")).id();
        rest.put("/config/s", "{'compatibility':'" + level + "'}").is("{'compatibility':'" + level + "'}");

        for (String fields : List.of("a c", "a b", "b?", "a c?", "a? b? c")) {
            String schema = avro(fields.split(" ", -1));
            boolean isAccepted = List.of(accepted.split(";", -1)).contains(fields);
            JsonNode check = rest.send("POST", "/compatibility/subjects/s/versions?verbose=true", body(schema, ""))
                    .json();
            assertThat(check.get("is_compatible").booleanValue()).as(fields).isEqualTo(isAccepted);
            assertThat(check.get("messages").isEmpty()).isEqualTo(isAccepted);
            if (isAccepted) {
                rest.register("s", schema).id();
                rest.delete("/subjects/s/versions/latest").json();
            } else {
                rest.register("s", schema).isRefused(409, level);
            }
        }
    }

    @Test
    void aCheckCanNameItsVersion() {
        rest.register("s", avro("a")).id();
        rest.register("s", avro("a", "b?")).id();
        String schema = body(avro("b"), "");
        rest.send("POST", "/compatibility/subjects/s/versions/latest", schema).is("{'is_compatible':true}");
        rest.send("POST", "/compatibility/subjects/s/versions/1", schema).is("{'is_compatible':false}");
        rest.send("POST", "/compatibility/subjects/s/versions/3", schema).isRefused(40402);
        rest.send("POST", "/compatibility/subjects/new/versions", schema).is("{'is_compatible':true}");
    }

    @Test
    void subjectsInheritTheirSettings() {
        rest.get("/config").is("{'compatibilityLevel':'BACKWARD'}");
        rest.put("/config", "{'compatibility':'full'}").is("{'compatibility':'FULL'}");
        rest.get("/config/s?defaultToGlobal=true").is("{'compatibilityLevel':'FULL'}");
        rest.put("/config/s", "{'compatibility':'NONE'}").json();
        rest.put("/config/s", "{'normalize':true}").json();
        rest.get("/config/s").is("{'compatibilityLevel':'NONE','normalize':true}");
        rest.delete("/config/s").is("{'compatibilityLevel':'NONE','normalize':true}");
        rest.delete("/config/s").isRefused(40408);
        rest.delete("/config").json();
        rest.get("/config/s?defaultToGlobal=true").is("{'compatibilityLevel':'BACKWARD'}");
    }

    @Test
    void deletionIsSoftFirstAndIdsAreNotReused() {
        rest.register("s", avro("a")).is("{'id':1}");
        rest.register("s", avro("a", "b?")).is("{'id':2}");
        rest.delete("/subjects/s/versions/2?permanent=true").isRefused(40407);
        rest.delete("/subjects/s/versions/2").is("2");
        rest.delete("/subjects/s/versions/2").isRefused(40406);
        rest.get("/subjects/s/versions").is("[1]");
        rest.get("/subjects/s/versions?deleted=true").is("[1,2]");
        rest.get("/subjects/s/versions?deletedOnly=true").is("[2]");
        rest.get("/subjects/s/versions/2").isRefused(40402);
        assertThat(rest.get("/subjects/s/versions/2?deleted=true").id()).isEqualTo(2);
        rest.get("/schemas/ids/2/schema").is(avro("a", "b?"));
        rest.register("s", avro("a", "b?")).is("{'id':2}");

        rest.delete("/subjects/s?permanent=true").isRefused(40405);
        rest.delete("/subjects/s").is("[1,3]");
        rest.delete("/subjects/s").isRefused(40404);
        rest.get("/subjects").is("[]");
        rest.get("/subjects?deleted=true").is("['s']");
        rest.delete("/subjects/s?permanent=true").is("[1,2,3]");
        rest.delete("/subjects/s").isRefused(40401);
        rest.get("/schemas/ids/2").isRefused(40403);

        rest.register("s", avro("c")).is("{'id':3}");
        rest.register("t", avro("a")).is("{'id':1}");
        rest.put("/mode/u", "{'mode':'IMPORT'}").json();
        rest.register("u", avro("d"), "'id':2").isRefused(42205, "id 2");
    }

    @Test
    void aReferencedVersionStaysAsLongAsItsReferrerCanBeRead() {
        rest.register("inner", avro("a")).id();
        rest.register("outer", USES_R, REFERENCE.replace(":1", ":-1")).is("{'id':2}");
        assertThat(rest.get("/schemas/ids/2").json().get("references").toString())
                .isEqualTo("[{\"name\":\"R\",\"subject\":\"inner\",\"version\":1}]");
        rest.get("/subjects/inner/versions/1/referencedby").is("[2]");

        rest.delete("/subjects/inner").isRefused(42206, "version 1 of outer");
        rest.delete("/subjects/outer").json();
        rest.delete("/subjects/inner/versions/1").is("1");
        rest.delete("/subjects/inner?permanent=true").isRefused(42206);
        rest.delete("/subjects/outer?permanent=true").json();
        rest.delete("/subjects/inner?permanent=true").json();

        // The same text with the same reference is now another schema.
        rest.register("inner", avro("b")).is("{'id':3}");
        rest.register("outer", USES_R, REFERENCE).is("{'id':4}");
    }

    @Test
    void indirectReferencesTakePartInTheCheck() {
        rest.put("/config/inner", "{'compatibility':'NONE'}").json();
        rest.put("/config/middle", "{'compatibility':'NONE'}").json();
        rest.register("inner", avro("a")).id();
        rest.register("inner", avro("a", "price")).id();
        rest.register("middle", USES_R, REFERENCE).id();
        rest.register("middle", USES_R, REFERENCE.replace(":1", ":2")).id();
        String top = "{'type':'array','items':'Outer'}";
        String toMiddle = "'references':[{'name':'Outer','subject':'middle','version':1}]";
        rest.register("top", top, toMiddle).id();
        rest.register("top", top, toMiddle.replace(":1", ":2")).isRefused(409, "price");
    }

    @Test
    void anImportKeepsIdsAndVersions() {
        rest.put("/mode", "{'mode':'IMPORT'}").is("{'mode':'IMPORT'}");
        rest.register("s", avro("a"), "'id':70,'version':5").is("{'id':70}");
        rest.register("s", avro("a"), "'id':70,'version':5").is("{'id':70}");
        rest.register("s", avro("b"), "'id':3,'version':2").is("{'id':3}");
        rest.register("t", avro("a"), "'id':71").is("{'id':71}");
        rest.register("s", avro("c"), "'id':70,'version':6").isRefused(42205, "id 70");
        rest.register("s", avro("c"), "'id':72,'version':5").isRefused(42205, "Version 5");
        rest.register("s", avro("c")).isRefused(42205, "IMPORT");
        rest.get("/subjects/s/versions").is("[2,5]");

        rest.put("/mode", "{'mode':'READWRITE'}").json();
        rest.register("t", avro("a")).is("{'id':71}");
        rest.register("s", avro("a", "c?")).is("{'id':72}");
        rest.get("/subjects/s/versions").is("[2,5,6]");
    }

    @Test
    void readOnlyAllowsOnlyAnotherMode() {
        rest.register("s", avro("a")).id();
        rest.put("/mode", "{'mode':'READONLY'}").json();
        rest.get("/mode/s?defaultToGlobal=true").is("{'mode':'READONLY'}");
        rest.register("s", avro("a")).is("{'id':1}");
        rest.register("s", avro("a?")).isRefused(42205, "READONLY");
        rest.delete("/subjects/s").isRefused(42205);
        rest.put("/config", "{'compatibility':'NONE'}").isRefused(42205);
        rest.put("/mode/s", "{'mode':'READWRITE'}").json();
        rest.register("s", avro("a?")).is("{'id':2}");
        rest.delete("/mode/s").is("{'mode':'READWRITE'}");
        rest.delete("/subjects/s").isRefused(42205);
    }

    @Test
    void protobufIsTheSameAsTextAndAsDescriptor() {
        String type = "'schemaType':'PROTOBUF'";
        String withImport = type + ",'references':[{'name':'m.proto','subject':'m.proto','version':1}]";
        String order = "syntax = 'proto3'; import 'm.proto'; message Order { Money total = 1; }";
        rest.register("m.proto", "syntax = 'proto3'; message Money { int64 cents = 1; }", type)
                .id();
        rest.register("s", order, withImport).is("{'id':2}");

        JsonNode serialized = rest.get("/schemas/ids/2?format=serialized").json();
        assertThat(serialized.get("schemaType").stringValue(null)).isEqualTo("PROTOBUF");
        assertThat(serialized.get("schema").stringValue(null)).isBase64();
        rest.register("s", serialized.get("schema").stringValue(null), withImport)
                .is("{'id':2}");
        assertThat(rest.get("/schemas/ids/2/schema").response().body()).contains("message Order");
        rest.register("s", order.replace("Money total", "int32 total"), withImport)
                .isRefused(409, "total");
    }

    @Test
    void normalizedSchemasAreEqualInAnyOrder() {
        String first = body("syntax = 'proto3'; message M { int32 a = 1; int32 b = 2; }", "'schemaType':'PROTOBUF'");
        String second = body("syntax = 'proto3'; message M { int32 b = 2; int32 a = 1; }", "'schemaType':'PROTOBUF'");
        rest.send("POST", "/subjects/s/versions?normalize=true", first).is("{'id':1}");
        rest.send("POST", "/subjects/s/versions?normalize=true", second).is("{'id':1}");
        rest.put("/config", "{'normalize':true}").json();
        assertThat(rest.send("POST", "/subjects/s", second).id()).isEqualTo(1);
    }

    @Test
    void jsonSchemasEvolve() {
        String closed = "{'type':'object','additionalProperties':false,'properties':{'a':{'type':'string'}%s}}";
        rest.register("s", closed.formatted(""), "'schemaType':'JSON'").is("{'id':1}");
        rest.register("s", closed.formatted(",'price':{'type':'number'}"), "'schemaType':'JSON'")
                .is("{'id':2}");
        rest.register("s", closed.formatted(",'price':{'type':'string'}"), "'schemaType':'JSON'")
                .isRefused(409, "price");
    }

    @Test
    void theContentTypeIsConfluentsUnlessOnlyJsonIsAccepted() {
        assertThat(rest.get("/").response().headers().firstValue("Content-Type"))
                .contains("application/vnd.schemaregistry.v1+json");
        assertThat(rest.with("Accept", "application/json")
                        .get("/x")
                        .response()
                        .headers()
                        .firstValue("Content-Type"))
                .contains("application/json");
    }

    @Test
    void metadataAndRulesBelongToAnIdAndAreInherited() {
        rest.register("s", avro("a")).is("{'id':1}");
        rest.register("s", avro("a"), "'metadata':{'properties':{'a':'b','c':'d'}}")
                .is("{'id':2}");
        rest.register("s", avro("a"), "'metadata':{'properties':{'c':'d','a':'b'},'tags':null}")
                .is("{'id':2}");
        rest.register("s", avro("a")).is("{'id':2}");
        rest.register("s", avro("a", "b?"), "'ruleSet':{'domainRules':[{'name':'r'}]}")
                .is("{'id':3}");
        rest.register("s", avro("a", "b?")).is("{'id':3}");
        rest.register("s", avro("a", "b?"), "'metadata':{}").is("{'id':4}");

        assertThat(rest.get("/subjects/s/metadata?key=a&value=b&key=c&value=d").id())
                .isEqualTo(3);
        rest.get("/subjects/s/metadata?key=a&value=b&key=c&value=x").isRefused(40403);
        assertThat(rest.get("/schemas/ids/4")
                        .json()
                        .at("/ruleSet/domainRules/0/name")
                        .asString())
                .isEqualTo("r");
    }

    @Test
    void aBuildChecksTheFirstSchemaOfASubject() {
        rest.send("POST", "/compatibility/subjects/new/versions/latest", Rest.body(avro("a"), ""))
                .is("{'is_compatible':true}");
    }

    @Test
    void anAvroSchemaIsFoundWithItsReferencesInlined() {
        rest.register("inner", avro("a"));
        int id = rest.register("s", "['null','R']", REFERENCE).id();

        assertThat(rest.send("POST", "/subjects/s", Rest.body("['null'," + avro("a") + "]", ""))
                        .id())
                .isEqualTo(id);
    }

    /** Registers 25 versions with a growing number of alternatives, and returns the next one. */
    private String alternatives(IntFunction<String> branch) {
        IntFunction<String> schema = count ->
                IntStream.range(0, count).mapToObj(branch).collect(Collectors.joining(",", "{'oneOf':[", "]}"));
        rest.put("/config/s", "{'compatibility':'NONE'}");
        IntStream.range(300, 325)
                .forEach(count -> rest.register("s", schema.apply(count), "'schemaType':'JSON'")
                        .id());
        rest.put("/config/s", "{'compatibility':'BACKWARD_TRANSITIVE'}");
        return schema.apply(325);
    }

    @Test
    @Tag("soak")
    void hundredsOfEventTypesAreComparedWithManyVersions() {
        String next = alternatives(i -> "{'type':'object','required':['k'],'properties':{'k':{'const':'e" + i + "'}}}");

        rest.register("s", next, "'schemaType':'JSON'").is("{'id':26}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO     | {'type':'record','name':'R','fields':[%s]} | , | {'name':'field_#','type':['null','string'],'default':null}
            PROTOBUF | syntax = 'proto3'; message R { %s }        | ; | map<string, string> field_with_a_long_name_#_of_600 = #
            JSON     | {'additionalProperties':false,'properties':{%s}} | , | 'field_#':{'type':['null','string'],'maxLength':100}
            """)
    void anOrdinarySchemaOf30KilobytesIsComparedWith25Versions(
            String type, String frame, String between, String field) {
        for (int version = 1; version <= 26; version++) {
            rest.put("/config/s", "{'compatibility':'" + (version < 26 ? "NONE" : "BACKWARD_TRANSITIVE") + "'}");
            String fields = IntStream.rangeClosed(1, 600 + version)
                    .mapToObj(number -> field.replace("#", Integer.toString(number)))
                    .collect(Collectors.joining(between, "", between.equals(";") ? ";" : ""));
            assertThat(fields).hasSizeGreaterThan(30_000);

            rest.register("s", frame.formatted(fields), "'schemaType':'" + type + "'")
                    .is("{'id':" + version + "}");
        }
    }

    @Tag("soak")
    @Test
    void theComparisonsOfARequestHaveOneLimit() {
        String next = alternatives(i -> "{'enum':[" + i + "," + (-1 - i) + "]}");

        rest.register("other", avro("a"));

        var comparison = CompletableFuture.supplyAsync(() -> rest.register("s", next, "'schemaType':'JSON'"));
        int lookups = 0;
        for (; !comparison.isDone(); lookups++) {
            rest.send("POST", "/subjects/other", body(avro("a"), "")).id();
        }

        comparison.join().isRefused(409, "too complex", "_TRANSITIVE");
        assertThat(lookups).as("lookups during the comparison").isGreaterThan(20);
        rest.put("/config/s", "{'compatibility':'BACKWARD'}");
        rest.register("s", next, "'schemaType':'JSON'").is("{'id':27}");
    }
}
