/**
 * Defines the border to the class loaders that run and install the plugins of Kafka Connect
 * (ADR 96). No class of Kafka crosses that border. Has no threads.
 */
@NullMarked
package io.splashdam.pipeline.plugin;

import org.jspecify.annotations.NullMarked;
