/**
 * The commands of {@code bin/splashdam}: those that administer a broker, and {@code broker}, which runs one.
 *
 * <pre>
 *   main ─► CommandTree ─► topics │ groups │ records │ offsets │ configs │ trim │ logdirs │ dump │ apply │ doctor │ server
 *                              └──────┴── one package per command ──┴──► shell  terminal, exit codes, tables, JSON, connection
 * </pre>
 *
 * <p>Each command creates its own Kafka clients and closes them before {@link io.splashdam.app.Main#run} returns. All
 * commands except {@code server} and {@code dump} use only the public API of kafka-clients, so they work with any Kafka
 * broker. {@code dump} reads log files with the classes of the log itself.
 */
@NullMarked
package io.splashdam.app;

import org.jspecify.annotations.NullMarked;
