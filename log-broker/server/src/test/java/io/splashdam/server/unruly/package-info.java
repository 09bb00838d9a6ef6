/**
 * Tests with a broker in a process of its own, or on a disk of its own, with misbehaving clients and limited resources.
 *
 * <pre>
 *   normal clients ───────────────────► broker ──► disk that fills up
 *   misbehaving clients (seeded) ─────►   │
 *                                   few file descriptors, a small heap
 * </pre>
 */
package io.splashdam.server.unruly;
