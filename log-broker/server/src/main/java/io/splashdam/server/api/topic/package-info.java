/** Implements the APIs that create, describe, extend and delete topics. The controller holds their state. */
@NullMarked
package io.splashdam.server.api.topic;

import org.jspecify.annotations.NullMarked;
