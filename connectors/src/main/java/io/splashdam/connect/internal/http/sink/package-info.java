/**
 * Implements {@code HttpSink}, including the bulk API of Elasticsearch and OpenSearch.
 *
 * <pre>
 *   records ─► POST ─ 2xx ─► written │ 408 429 5xx, no response ─► retried │ 400 413 422 ─► divided until the rejected record is alone
 * </pre>
 *
 * Delivery is at least once, and a record has the same id in every attempt. A sink belongs to the thread of its task.
 */
@NullMarked
package io.splashdam.connect.internal.http.sink;

import org.jspecify.annotations.NullMarked;
