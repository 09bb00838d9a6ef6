/**
 * Implements {@code HttpSource}, which receives records on the HTTP servers of its pipeline.
 *
 * <pre>
 *   POST ─► HttpReceiver: login, gzip, signature, parse ─► RequestQueue ─► RequestWriter: one commit for all waiting requests ─► 200
 *           threads of the server                                          thread of the task
 * </pre>
 */
@NullMarked
package io.splashdam.connect.internal.http.source;

import org.jspecify.annotations.NullMarked;
