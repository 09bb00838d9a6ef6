/**
 * Implements {@code TopicSource}.
 *
 * <pre>
 *   their partition ─ RecordSource ─► unchanged records; source offset: the offset in the other cluster
 * </pre>
 *
 * An open source belongs to the thread of its task.
 */
@NullMarked
package io.splashdam.connect.internal.topic;

import org.jspecify.annotations.NullMarked;
