/**
 * Holds the values behind the interfaces of the DSL, such as windows and suppressions, and the checks of its arguments.
 * The windows are internal in Kafka Streams, but tests of applications often create them. Immutable.
 */
@NullMarked
package io.splashdam.streams.kstream.internals;

import org.jspecify.annotations.NullMarked;
