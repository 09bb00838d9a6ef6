/**
 * A client of any registry with Confluent's REST API. All classes are thread-safe, and block their callers.
 *
 * <pre>
 *   RecordJson, SchemaReader, serdes ─► RegistryClient (caches, references) ─► RegistryHttp (URLs, login, retries)
 * </pre>
 */
@NullMarked
package io.splashdam.schemas.client;

import org.jspecify.annotations.NullMarked;
