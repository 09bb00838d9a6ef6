/**
 * Reads, checks and creates keys and certificates, and builds the TLS contexts of a listener from them.
 *
 * <pre>
 *  files or settings ─► StoreContent ─► Identity (checked) ─► TlsContexts ◄─ ReloadingTls (keeps the last valid ones)
 * </pre>
 *
 * <p>All classes are immutable or thread-safe. Reading a store blocks.
 */
@NullMarked
package io.splashdam.server.tls;

import org.jspecify.annotations.NullMarked;
