/** Describes exceptions in messages for users. The package has no state and depends on no other package. */
@NullMarked
package io.splashdam.broker.failure;

import org.jspecify.annotations.NullMarked;
