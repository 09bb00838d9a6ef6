/** The command {@code quotas}: lists, sets and removes quotas through Kafka's admin client. */
@NullMarked
package io.splashdam.cli.quotas;

import org.jspecify.annotations.NullMarked;
