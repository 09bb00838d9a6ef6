/**
 * The three formats of schemas. Nothing here reads files or uses the network. Schemas are immutable; the other classes
 * live for one call, on the caller's thread.
 *
 * <pre>
 * SchemaType.parse --+-- AvroSchema       AvroRules, AvroToJson, AvroFromJson
 *                    +-- ProtobufSchema   ProtobufRules, ProtobufToJson, ProtobufFromJson,
 *                    |                    ProtobufCompiler (text to descriptor), ProtobufPrinter (and back)
 *                    +-- JsonSchema       JsonSchemaRules and JsonValidator, on the result of JsonSchemaBundler
 * </pre>
 */
@NullMarked
package io.splashdam.schemas.format;

import org.jspecify.annotations.NullMarked;
