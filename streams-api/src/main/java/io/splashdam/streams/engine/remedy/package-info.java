/**
 * Names remedies in the form that the reader of a message can use. Thread-safe.
 *
 * <p>Pipelines and connectors use this package too.
 */
@NullMarked
package io.splashdam.streams.engine.remedy;

import org.jspecify.annotations.NullMarked;
