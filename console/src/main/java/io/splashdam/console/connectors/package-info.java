/** The screen of the sources and sinks of pipelines. Stateless. */
@NullMarked
package io.splashdam.console.connectors;

import org.jspecify.annotations.NullMarked;
