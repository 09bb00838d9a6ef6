/**
 * What becomes of a record that cannot be read, worked on or written: the application's choice, under Kafka Streams' names.
 *
 * <pre>
 *   reading    DeserializationExceptionHandler ─┐  fail: the application stops, nothing of that commit is written
 *   operators  ProcessingExceptionHandler ──────┼─ resume: the record is left out, counted and logged
 *   writing    ProductionExceptionHandler ──────┘      └─ with dead letters: in the same transaction as everything else (KIP-1034)
 * </pre>
 *
 * Handlers are called by stream threads, several at a time.
 */
@NullMarked
package io.splashdam.streams.errors;

import org.jspecify.annotations.NullMarked;
