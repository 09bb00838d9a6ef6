/** Names the commands and options of a pipeline in messages, for this module and for the connectors. Thread-safe. */
@NullMarked
package io.splashdam.pipeline.internal.remedy;

import org.jspecify.annotations.NullMarked;
