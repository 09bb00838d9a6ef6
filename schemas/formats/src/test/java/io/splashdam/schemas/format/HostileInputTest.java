package io.splashdam.schemas.format;

import static io.splashdam.schemas.format.AvroSchemaTest.avro;
import static io.splashdam.schemas.format.JsonSchemaTest.json;
import static io.splashdam.schemas.format.ProtobufSchemaTest.proto;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.kafka.common.errors.SerializationException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without the limits, these inputs overflow the stack, fill the heap, or take years. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostileInputTest {
    private static String joined(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }

    private static void assertInvalid(ThrowingCallable parse, String message) {
        assertThatThrownBy(parse).isInstanceOf(InvalidSchemaException.class).hasMessageContaining(message);
    }

    /** The limit of allocations includes the loading of classes, and is far below what the input claims. */
    private static void assertRefused(ThrowingCallable conversion, String message) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThatThrownBy(conversion)
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining(message);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(500_000_000);
    }

    @Test
    void refusesLargeSchemas() {
        for (SchemaType type : SchemaType.values()) {
            assertInvalid(
                    () -> type.parse(" ".repeat(SchemaType.MAX_CHARS + 1), Map.of()), "more than 1000000 characters");
            assertInvalid(() -> type.parse("", Map.of("a", " ".repeat(5_000_000))), "with its references");
        }
    }

    @Test
    void refusesDeepSchemas() {
        assertInvalid(() -> avro("{'type':'array','items':".repeat(900) + "'int'" + "}".repeat(900)), "nesting depth");
        assertInvalid(() -> json("{'not':".repeat(900) + "{}" + "}".repeat(900)), "nesting depth");
        assertInvalid(() -> proto("message M {".repeat(50_000)), "qualified name");
        assertInvalid(() -> proto("option (a) = " + "{a".repeat(50_000)), "levels in an option");
        assertInvalid(() -> proto("option features" + ".a".repeat(50_000) + " = 1;"), "levels in an option");
        assertInvalid(
                () -> avro("["
                        + joined(
                                2000,
                                ",",
                                i -> "{'type':'record','name':'R" + i + "','fields':[{'name':'f','type':'R"
                                        + (i + 1) % 2000 + "'}]}")
                        + "]"),
                "before their definition");
        String chain = joined(
                300,
                ",",
                i -> "{'type':'record','name':'R" + (i + 1) + "','fields':[{'name':'f','type':'R" + i + "'}]}");
        String reference = ("[{'type':'fixed','name':'R0','size':1}," + chain + "]").replace('\'', '"');
        assertInvalid(() -> SchemaType.AVRO.parse("\"R300\"", Map.of("chain", reference)), "more than 200 levels");
        assertInvalid(
                () -> avro(joined(10_000, ",", i -> "{'type':'record','name':'R" + i + "','fields':[]}")
                        .transform(types -> "[" + types + "]")),
                "named types");
    }

    @Test
    void acceptsTheDeepestSchemas() {
        String nested = "{V2020,'items':".repeat(199) + "{'type':'%s'}" + "}".repeat(199);

        assertThat(json(nested.formatted("number")).whyCannotRead(json(nested.formatted("integer"))))
                .isEmpty();
        assertThat(json("{'items':{'$ref':'#'}}").fromJson("[".repeat(200) + "]".repeat(200), null))
                .hasSize(400);
        assertThat(proto("message M {".repeat(240) + "}".repeat(240)).identity())
                .isNotEmpty();
        assertThat(proto("/*" + "* ".repeat(200_000) + "*/ option java_package = '" + "\\n".repeat(30_000) + "';")
                        .identity())
                .isNotEmpty();
    }

    @Test
    void refusesLongNamesThatEachMemberWouldCopy() {
        String name = "nnn.".repeat(100_000) + "n";

        assertInvalid(
                () -> avro("{'type':'record','name':'R','namespace':'" + name + "','fields':[]}"), "qualified name");
        assertInvalid(
                () -> proto("package " + name + ";" + joined(20_000, "", i -> "enum E" + i + "{V" + i + "=0;}")),
                "qualified name");
        assertInvalid(() -> json("{'$id':'" + name + "'}"), "qualified name");
    }

    @Test
    void doesNotCopyAnEnumIntoEachOfManyAlternatives() {
        ParsedSchema writer = json("{'description':'" + "x".repeat(100_000) + "','enum':["
                + joined(1000, ",", i -> (i + 1) + "e990") + "],'anyOf':[" + joined(1000, ",", i -> "{}") + "]}");

        assertThat(json("{'type':'string'}").whyCannotRead(writer))
                .singleElement()
                .asString()
                .contains("too complex");
    }

    @Test
    void followsLongChainsOfNamesWithoutRecursion() {
        String messages = joined(2000, "", i -> "message M" + i + " { optional M" + (i + 1) + " f = 1; }");
        String definitions = "{'$ref':'#/d/0','d':["
                + joined(2000, ",", i -> "{'items':{'$ref':'#/d/" + (i + 1) + "'}}") + ",{'type':'%s'}]}";
        ParsedSchema chain = json(definitions.formatted("null"));

        assertThat(proto(messages + "message M2000 {}").whyCannotRead(proto(messages + "message M2000 {}")))
                .isEmpty();
        assertThat(chain.whyCannotRead(chain)).isEmpty();
        assertThat(chain.whyCannotRead(json(definitions.formatted("string")))).containsExactly(Comparison.TOO_COMPLEX);
        assertThat(chain.fromJson("[[]]", null)).hasSize(4);
    }

    /** Returns a record with two fields of the same type, which is such a record again. It has 2^40 leaves. */
    private static String doublingRecord(String wrapper) {
        String type = "{'type':'record','name':'R0','fields':[]}";
        for (int i = 1; i <= 40; i++) {
            type =
                    "{'type':'record','name':'R%d','fields':[{'name':'a','type':%s,'default':{}},{'name':'b','type':%s,'default':{}}]}"
                            .formatted(i, wrapper.formatted(type), wrapper.formatted("'R" + (i - 1) + "'"));
        }
        return type;
    }

    @Test
    void limitsAvroRecordsThatDouble() {
        AvroSchema unions = avro(doublingRecord("[%s]"));

        assertInvalid(() -> avro(doublingRecord("%s")), "that are not optional");
        assertInvalid(() -> avro("{'type':'fixed','name':'F','size':2000000000}"), "fixed bytes");
        assertThat(unions.whyCannotRead(avro(doublingRecord("[%s]")))).isEmpty();
        assertThat(unions.whyCannotRead(avro("{'type':'record','name':'R40','fields':[]}")))
                .containsExactly(Comparison.TOO_COMPLEX);
        assertRefused(() -> unions.fromJson("{}", null), "too many");
    }

    @Test
    void limitsAvroRecordsWithoutEnd() {
        AvroSchema schema = avro("{'type':'record','name':'R','fields':[{'name':'f','type':['R'],'default':{}}]}");
        byte[] zeros = new byte[1_000_000];

        assertInvalid(
                () -> avro("{'type':'record','name':'R','fields':[{'name':'f','type':'R'}]}"), "levels of records");
        assertRefused(() -> schema.toJson(ByteBuffer.wrap(zeros)), "nesting depth");
        assertRefused(() -> schema.fromJson("{}", null), "more than 200 levels");
        assertThatThrownBy(() -> AvroSchema.read(
                        new GenericDatumReader<>(schema.schema()), schema.schema(), zeros, 0, zeros.length))
                .hasMessageContaining("too many levels");
    }

    @Test
    void refusesLongNumbersInProtobufFiles() {
        var file = proto("message M { optional uint64 a = 1; }").descriptor().toProto().toBuilder();
        file.getMessageTypeBuilder(0).getFieldBuilder(0).setDefaultValue("9".repeat(500_000));

        assertInvalid(
                () -> proto(Base64.getEncoder().encodeToString(file.build().toByteArray())), "digits in a default");
        assertInvalid(() -> proto("option features.field_presence = " + "9".repeat(500_000) + ";"), "too long");
    }

    @Test
    void limitsTheSearchInAvroUnions() {
        String other = "{'type':'record','name':'B','fields':[{'name':'f','type':['A','B']}]}";
        AvroSchema schema = avro("{'type':'record','name':'A','fields':[{'name':'f','type':['A'," + other + "]}]}");

        assertRefused(() -> schema.fromJson("{\"f\":".repeat(50) + "1" + "}".repeat(50), null), "too many");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'array','items':'null'} | 80a8d6b907 | too much JSON
            {'type':'array','items':'long'} | 80a8d6b90702 | does not match
            {'type':'array','items':'long'} | feffffff0f | does not match
            {'type':'map','values':'null'} | 80a8d6b907 | does not match
            'string' | 80a8d6b907 | A length exceeds
            ['bytes'] | 0001 | A length exceeds
            {'type':'fixed','name':'F','size':200000} | 00 | A length exceeds
            ['null','int'] | 04 | unknown index
            'int' | 0202 | Bytes are left
            """)
    void refusesAvroPayloads(String schema, String hex, String message) {
        assertRefused(() -> avro(schema).toJson(ByteBuffer.wrap(HexFormat.of().parseHex(hex))), message);
    }

    @ParameterizedTest
    @CsvSource({
        "'', message indexes",
        "01, message indexes",
        "0202, index 1",
        "feffffff0f00, message indexes",
        "000a80a8d6b907, does not match"
    })
    void refusesProtobufPayloads(String hex, String message) {
        assertRefused(
                () -> proto("message M { optional bytes a = 1; }")
                        .toJson(ByteBuffer.wrap(HexFormat.of().parseHex(hex))),
                message);
    }

    @Test
    void limitsNestedProtobufMessages() {
        ProtobufSchema schema = proto(
                "import 'google/protobuf/any.proto'; message M { optional M m = 1; optional google.protobuf.Any a = 2; }");
        ByteString messages = ByteString.EMPTY;
        ByteString anys = ByteString.EMPTY;
        for (int i = 0; i < 1000; i++) {
            // The two fields of Any have the numbers and the encoding of those of M.
            messages = Any.newBuilder().setValue(messages).build().toByteString();
            messages = ByteString.copyFrom(new byte[] {10})
                    .concat(messages.isEmpty() ? ByteString.copyFrom(new byte[1]) : messages.substring(1));
            anys = Any.newBuilder()
                    .setValue(Any.newBuilder()
                            .setTypeUrl("t/M")
                            .setValue(anys)
                            .build()
                            .toByteString())
                    .build()
                    .toByteString();
        }
        ByteString first = ByteString.copyFrom(new byte[1]);
        ByteBuffer nestedMessages = first.concat(messages).asReadOnlyByteBuffer();
        ByteBuffer nestedAnys = first.concat(anys).asReadOnlyByteBuffer();

        assertRefused(() -> schema.toJson(nestedMessages), "too many levels of nesting");
        assertRefused(() -> schema.toJson(nestedAnys), "Any are nested");
    }

    @Test
    void limitsJsonSchemasThatDouble() {
        String doubling = "{'$ref':'#/d/0','d':["
                + joined(50, ",", i -> "{'anyOf':[{'$ref':'#/d/%d'},{'$ref':'#/d/%1$d'}]}".formatted(i + 1))
                + ",{'type':'%s'}]}";
        ParsedSchema schema = json(doubling.formatted("null"));

        assertThat(json(doubling.formatted("string")).whyCannotRead(schema)).containsExactly(Comparison.TOO_COMPLEX);
        assertRefused(() -> schema.fromJson("1", null), "too many");
    }

    @Test
    void limitsJsonSchemasThatOnlyReferToThemselves() {
        assertThat(json("{'$ref':'#'}").whyCannotRead(json("{}"))).containsExactly(Comparison.TOO_COMPLEX);
        assertRefused(() -> json("{'$ref':'#'}").fromJson("1", null), "too many");
    }

    @Test
    void limitsOptionsAndMessagesWithManyOneofs() {
        String wide = "syntax = 'proto3'; import 'google/protobuf/descriptor.proto'; message W { repeated W r = 1;"
                + joined(5_000, "", i -> "optional int32 f" + i + " = " + (i + 2) + ";")
                + "} extend google.protobuf.FileOptions { W o = 50000; }";
        ByteBuffer emptyMessages = ByteBuffer.wrap(("\0" + "\n\0".repeat(400_000)).getBytes(StandardCharsets.US_ASCII));

        assertInvalid(() -> proto(wide + "option (o) = { r: [" + "{},".repeat(30_000) + "{}] };"), "too many options");
        assertInvalid(() -> proto("option (x) = 1;".repeat(30_000)), "too many options");
        assertInvalid(() -> proto("option optimize_for = # 'x' #;"), "Expected a value");
        ParsedSchema schema = proto(wide);
        assertRefused(() -> schema.toJson(emptyMessages), "too much");
    }

    @Test
    void limitsPatterns() {
        assertRefused(() -> json("{'pattern':'^(.*a){30}$'}").fromJson('"' + "a".repeat(60) + "b\"", null), "too many");
        assertRefused(
                () -> json("{'pattern':'^(a|bc)*$'}").fromJson('"' + "a".repeat(500_000) + '"', null), "too many");
    }
}
