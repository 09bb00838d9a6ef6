/**
 * Hashes the code of applications, so that a start notices an edit (docs/internals/design/recalculation.md). Each call
 * has its own state, on the calling thread.
 *
 * <pre>
 *   callers of the DSL ─► Statements ─► ReachedCode ──── which fields are constant ───► CapturedValues ◄─ topology
 *                                         ▲     └─► hash ◄──────────────────────────────────┘    │
 *                                         └─────────── classes and lambdas of the objects ───────┘
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.fingerprint;

import org.jspecify.annotations.NullMarked;
