/**
 * Replacements for two of Kafka's collection classes, which the generated protocol messages use for arrays with keys.
 * Kafka's versions take quadratic time to read a request whose elements have equal keys.
 *
 * <p>No source refers to these classes. The shade plugin makes the messages in the packaged jar use them.
 */
package io.splashdam.server.wire.collection;
