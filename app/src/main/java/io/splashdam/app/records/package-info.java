/**
 * The commands {@code splashdam produce} and {@code consume}, which convert lines of text to records and back, and
 * {@code stores}, which prints changelogs in the same way.
 *
 * <pre>
 *   stdin ─► LineReader ─► LineParser ─► KafkaProducer ─► broker
 *   broker ─► KafkaConsumer ─► PrintFormat ─► stdout
 * </pre>
 *
 * <p>Keys and values are passed on as bytes, unless a {@link io.splashdam.shell.ByteFormat} is selected. The
 * command's thread owns the client.
 */
@NullMarked
package io.splashdam.app.records;

import org.jspecify.annotations.NullMarked;
