/**
 * Punctuations, timestamp extractors, partitioners and the other parts of the Processor API that the DSL also uses.
 * The stream threads call them.
 */
@NullMarked
package io.splashdam.streams.processor;

import org.jspecify.annotations.NullMarked;
