/**
 * The network layer: accepts connections, splits the received bytes into frames, and writes responses in the order of
 * their requests. It does not interpret the content of a frame.
 *
 * <pre>
 *  socket ─► FrameAssembler ─frame─► Connection ─► FrameHandler.onFrame ─► pending response ─┐ (any thread, any order)
 *                 │ MemoryBudget         │ pending responses: first in, first out             │
 *  socket ◄───────┴───── Payload ◄───────┘◄──────────────────── send(payload) ────────────────┘
 * </pre>
 *
 * <p>Each connection belongs to one event loop. That event loop owns all state here, except where a class says
 * otherwise.
 *
 * <p>A connection's socket is not read while the connection is paused, while it has too many requests or request bytes
 * in flight, while the client does not read its responses, or while its client has used up its share of the memory or of
 * the event loop ({@code ClientShare}). TCP flow control then slows down the sender.
 *
 * <p>Requests and responses are prefixed with their length: four bytes, big-endian. The prefix of a response is written
 * here.
 */
@NullMarked
package io.splashdam.server.net;

import org.jspecify.annotations.NullMarked;
