/** Implements {@code splashdam schemas} with Confluent's REST API. Runs on the command's thread. */
@NullMarked
package io.splashdam.app.schemas;

import org.jspecify.annotations.NullMarked;
