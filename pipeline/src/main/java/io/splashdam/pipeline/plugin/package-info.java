/**
 * Describes the plugins of Kafka Connect in a pipeline, and the border to the class loaders that run and install them
 * (ADR 96). No class of Kafka crosses that border. Has no threads.
 */
@NullMarked
package io.splashdam.pipeline.plugin;

import org.jspecify.annotations.NullMarked;
