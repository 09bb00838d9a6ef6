/**
 * The public API of pipelines, which begins at {@link io.splashdam.pipeline.Pipeline#builder}. Sources and sinks implement the
 * interfaces of {@link io.splashdam.pipeline.connector}. The other packages below this one are internal.
 */
@NullMarked
package io.splashdam.pipeline;

import org.jspecify.annotations.NullMarked;
