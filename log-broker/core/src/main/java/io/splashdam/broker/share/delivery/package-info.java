/**
 * Decides which records of a share partition are delivered, and to whom (KIP-932). Pure: it uses no clock, file,
 * thread or logger. The thread of the share partitions owns all state.
 *
 * <pre>
 *               acquire                accept
 *  AVAILABLE ─────────────► ACQUIRED ──────────► ACKNOWLEDGED
 *      ▲                      │  │
 *      └──────────────────────┘  └─────────────► ARCHIVED
 *       release or timeout         reject; release or timeout of the last delivery
 * </pre>
 */
@NullMarked
package io.splashdam.broker.share.delivery;

import org.jspecify.annotations.NullMarked;
