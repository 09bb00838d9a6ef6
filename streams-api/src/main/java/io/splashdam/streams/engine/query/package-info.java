/**
 * Runs interactive queries on the stores of an instance. {@link AppQueries} finds a store by its name.
 *
 * <p>Queries run on the threads of their callers (ADR 61). All classes are thread-safe.
 */
@NullMarked
package io.splashdam.streams.engine.query;

import org.jspecify.annotations.NullMarked;
