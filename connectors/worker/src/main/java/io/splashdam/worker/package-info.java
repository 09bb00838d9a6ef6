/**
 * Surrounds the distributed worker of Apache Kafka. These classes share a class loader with connect-runtime and its version
 * of kafka-clients (docs/internals/design/connectors.md).
 *
 * <pre>
 *   HostedWorker.open:   PluginScan ─► GuardedServer ─► Leftovers ─► DeclaredConnectors.validate
 *   HostedWorker.start:  DeclaredConnectors.store ─► Herder ─► Monitor
 * </pre>
 *
 * <p>{@code Monitor} has two threads. All others are those of Kafka Connect.
 */
@NullMarked
package io.splashdam.worker;

import org.jspecify.annotations.NullMarked;
