/**
 * Presents applications on the broker's HTTP server.
 *
 * <pre>
 *   StateServer, ConsoleHost ─add─► ShownApplication ─► health, ApplicationMetrics
 *                                                    └► RequestRouter (finds the store) ─► Rows ─► ResponseJson
 * </pre>
 *
 * <p>Everything is read on the threads of the server.
 */
@NullMarked
package io.splashdam.streams.http;

import org.jspecify.annotations.NullMarked;
