/**
 * Runs interactive queries on the stores of an instance. {@link AppQueries} finds a store by its name.
 *
 * <p>Queries run on the threads of their callers (docs/internals/design/stores.md). All classes are thread-safe.
 */
@NullMarked
package io.splashdam.streams.engine.query;

import org.jspecify.annotations.NullMarked;
