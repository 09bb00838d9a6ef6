/**
 * Loads that run in the broker's process, without network access.
 *
 * <pre>
 *   EmbeddedTopic (a broker and its topic) ─► EmbeddedProduceLoad │ EmbeddedConsumeLoad │ EmbeddedLatencyLoad
 * </pre>
 *
 * The threads of the producers encode and append records. Completions run on the broker's threads, where they only release
 * buffers and update the {@code Meter}.
 */
@NullMarked
package io.splashdam.perf.embedded;

import org.jspecify.annotations.NullMarked;
