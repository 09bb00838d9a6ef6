/**
 * Defines the border to the class loaders that run and install the plugins of Kafka Connect
 * (docs/internals/design/connectors.md). No class of Kafka crosses that border. Has no threads.
 */
@NullMarked
package io.splashdam.pipeline.internal.plugin;

import org.jspecify.annotations.NullMarked;
