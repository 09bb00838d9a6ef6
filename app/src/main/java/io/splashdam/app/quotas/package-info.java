/** The command {@code quotas}: lists, sets and removes quotas through Kafka's admin client. */
@NullMarked
package io.splashdam.app.quotas;

import org.jspecify.annotations.NullMarked;
