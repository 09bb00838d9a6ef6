/**
 * Exchanges records over HTTP. The sink sends them to servers, among them the bulk API of Elasticsearch and OpenSearch.
 *
 * <pre>
 *   records ─► POST ─ 2xx ─► written │ 408 429 5xx, no response ─► retried │ 400 413 422 ─► divided until the rejected record is alone
 * </pre>
 *
 * Delivery is at least once, and a record has the same id in every attempt. A sink belongs to the thread of its task.
 *
 * <p>The source receives records on the HTTP servers of its pipeline:
 *
 * <pre>
 *   POST ─► HttpReceiver: login, gzip, signature, parse ─► RequestQueue ─► RequestWriter: one commit for all waiting requests ─► 200
 *           threads of the server                                          thread of the task
 * </pre>
 */
@NullMarked
package io.splashdam.connect.http;

import org.jspecify.annotations.NullMarked;
