/**
 * The command {@code splashdam apply}, which creates and changes topics to match a file, and prints the changes first.
 *
 * <pre>
 *   TopicsFile (desired) ─────┐
 *                             ├► ApplyPlan (steps and errors) ─► diff or JSON ─► --yes ─► ClusterTopics
 *   ClusterTopics (current) ──┘
 * </pre>
 *
 * <p>Applying the same file again changes nothing.
 */
@NullMarked
package io.splashdam.app.apply;

import org.jspecify.annotations.NullMarked;
