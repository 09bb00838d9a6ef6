/**
 * Fetches the jars of Apache Kafka and Kafka Streams, without Maven.
 *
 * <pre>
 *   kafka-jars.txt ─► PinnedJar ─► JarCache ◄─ Maven's local repository, or else Repository (Maven Central or a mirror)
 * </pre>
 *
 * The command's thread owns everything. Several processes may share a cache.
 */
@NullMarked
package io.splashdam.perf.jars;

import org.jspecify.annotations.NullMarked;
