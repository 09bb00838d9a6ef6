/**
 * Names remedies in the form that the reader of a message can use. Thread-safe.
 *
 * <p>The engine, pipelines and connectors use this package too. It is here because stores are the lowest layer that recommends a reset.
 */
@NullMarked
package io.splashdam.state.remedy;

import org.jspecify.annotations.NullMarked;
