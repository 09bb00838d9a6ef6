/**
 * Defines the border to the class loaders that run and install the plugins of Kafka Connect
 * (ADR 96). No class of Kafka crosses that border. Has no threads.
 */
@NullMarked
package io.splashdam.pipeline.internal.plugin;

import org.jspecify.annotations.NullMarked;
