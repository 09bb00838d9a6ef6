/** Translates between Kafka's model of the metadata and Splashdam's. No class here has a thread or does I/O. */
@NullMarked
package io.splashdam.kraft.metadata;

import org.jspecify.annotations.NullMarked;
