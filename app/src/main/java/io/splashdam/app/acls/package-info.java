/** The command {@code acls}: lists, adds and removes ACLs through Kafka's admin client. */
@NullMarked
package io.splashdam.app.acls;

import org.jspecify.annotations.NullMarked;
