/**
 * Serdes in Confluent's wire format; begin with {@link io.splashdam.schemas.serde.SchemaSerdes}. All classes are
 * thread-safe. They depend on Kafka's clients, but not on a library for streams.
 *
 * <pre>
 *   SchemaSerde ─► Format (Avro, Protobuf, JSON) ─► Binding: the schema of one class, its writer and its readers
 *        └───────► Session: subjects, and the ids that it has got from the registry
 * </pre>
 */
@NullMarked
package io.splashdam.schemas.serde;

import org.jspecify.annotations.NullMarked;
