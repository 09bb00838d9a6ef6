/**
 * A schema registry with Confluent's REST API, in the process of a broker (docs/internals/design/schemas.md).
 *
 * <pre>
 *   HTTP ─► Port ─► Routes ─► Replica ─ decides with ─► Registration, Deletion, Configuration
 *           login    ACLs      │    ▲                        │ read
 *                       append ▼    │ replay ───────────► Catalog
 *                      SchemaLog (the topic __schemas)
 * </pre>
 *
 * <p>Requests run on the threads of the HTTP server, and use the catalog one at a time. Other threads only live while the
 * log is created, or read at the start.
 */
@NullMarked
package io.splashdam.registry;

import org.jspecify.annotations.NullMarked;
