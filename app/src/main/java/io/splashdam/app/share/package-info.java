/** Reads what Kafka's admin client does not tell about a share group, for several commands. Has no state. */
@NullMarked
package io.splashdam.app.share;

import org.jspecify.annotations.NullMarked;
