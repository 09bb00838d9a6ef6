/**
 * Measures a load: when its records are due, their latencies, and the resources of a process.
 *
 * <p>Any thread may update a {@code Meter}. All other types are immutable.
 */
@NullMarked
package io.splashdam.shell.measure;

import org.jspecify.annotations.NullMarked;
