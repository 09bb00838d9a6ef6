/**
 * The content of the HTTP server, without network code: health, readiness, metrics and the pages of applications.
 *
 * <pre>
 *   broker, applications, connectors ─add─► Site ◄─ Pages ◄─ Request ─ ConsoleFactory (splashdam-server)
 * </pre>
 *
 * <p>Any thread may add and remove components. Pages are created on the threads of the server.
 */
@NullMarked
package io.splashdam.broker.console;

import org.jspecify.annotations.NullMarked;
