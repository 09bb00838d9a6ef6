/** Serves the messages of a topic as text, and produces new ones. It has no state beyond a request. */
@NullMarked
package io.splashdam.console.messages;

import org.jspecify.annotations.NullMarked;
