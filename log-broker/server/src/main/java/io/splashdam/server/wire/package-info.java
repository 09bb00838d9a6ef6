/**
 * Encodes and decodes Kafka's protocol: turns frames into requests, and responses into payloads. The package {@code
 * api} implements what each request does.
 *
 * <pre>
 *  frame ─► RequestDecoder ─► Produce, Fetch                 decoded by hand; records stay slices of the frame
 *                             all other requests             decoded by the generated classes of the codec
 *                             unsupported ApiVersions        the response lists the supported versions
 *                             invalid frame                  the connection must be closed
 *  Payload ◄─ ResponseEncoder, ProduceResponse, FetchResponse
 * </pre>
 *
 * <p>There is no state except that of the requests and responses. Each belongs to the thread that processes it. {@link
 * SupportedApis} lists the APIs and versions that clients may use.
 */
@NullMarked
package io.splashdam.server.wire;

import org.jspecify.annotations.NullMarked;
