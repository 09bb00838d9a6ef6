/** Describes exceptions and newer formats in messages for users, and keeps secrets and control characters out of them. The package has no state and depends on no other package. */
@NullMarked
package io.splashdam.broker.failure;

import org.jspecify.annotations.NullMarked;
