package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RowTypesTest {
    @Test
    void avroHasLogicalTypesAndThoseOfDebezium() {
        ParsedSchema schema = SchemaType.AVRO.parse("""
                {"type":"record","name":"R","fields":[
                  {"name":"a","type":["null","int"]},
                  {"name":"b","type":{"type":"bytes","logicalType":"decimal","precision":10,"scale":2}},
                  {"name":"c","type":{"type":"long","logicalType":"timestamp-millis"}},
                  {"name":"d","type":{"type":"long","connect.name":"io.debezium.time.MicroTimestamp"}},
                  {"name":"e","type":{"type":"int","connect.name":"io.debezium.time.Date"}},
                  {"name":"f","type":{"type":"string","logicalType":"uuid"}},
                  {"name":"g","type":["int","string"]},
                  {"name":"h","type":"bytes"}]}""", Map.of());

        assertThat(schema.rowTypes(ByteBuffer.allocate(0)))
                .hasToString(
                        "{a=int, b=decimal(10,2), c=timestamptz(3), d=timestamp, e=date, f=uuid, g=json, h=bytes}");
    }

    @Test
    void protobufHasTheTypesOfThePayloadsMessage() {
        ParsedSchema schema = SchemaType.PROTOBUF.parse("""
                syntax = "proto3";
                import "google/protobuf/timestamp.proto";
                import "google/protobuf/wrappers.proto";
                message First {}
                message Second {
                  uint64 a = 1; uint32 b = 2; google.protobuf.Timestamp c = 3; google.protobuf.Int32Value d = 4;
                  repeated string e = 5; First f = 6;
                }""", Map.of());

        assertThat(schema.rowTypes(ByteBuffer.wrap(schema.fromJson("{}", "Second"))))
                .hasToString("{a=decimal(20,0), b=long, c=timestamptz(9), d=int, e=json, f=json}");
    }

    @Test
    void jsonSchemaFollowsReferencesAndIgnoresNull() {
        ParsedSchema schema = SchemaType.JSON.parse("""
                {"definitions":{"day":{"type":"string","format":"date"}},"properties":{
                  "a":{"type":["integer","null"]}, "b":{"oneOf":[{"type":"null"},{"$ref":"#/definitions/day"}]},
                  "c":{"type":"number"}, "d":{"type":["string","number"]}, "e":{"enum":["x"]}}}""", Map.of());

        assertThat(schema.rowTypes(ByteBuffer.allocate(0))).hasToString("{a=long, b=date, c=decimal, d=json, e=text}");
    }
}
