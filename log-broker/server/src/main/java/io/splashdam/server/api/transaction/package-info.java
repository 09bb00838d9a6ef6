/** Implements the APIs of producer ids and transactions. The controller and the coordinators hold their state. */
@NullMarked
package io.splashdam.server.api.transaction;

import org.jspecify.annotations.NullMarked;
