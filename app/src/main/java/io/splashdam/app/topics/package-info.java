/**
 * The command {@code splashdam topics}, which creates, alters, deletes, lists and describes topics.
 *
 * <pre>
 *   TopicsCommand (options) ─► TopicsAdmin (admin client) ─► DescribedTopic ─► table or JSON
 * </pre>
 *
 * <p>The {@code Admin} client belongs to the command that opened it.
 */
@NullMarked
package io.splashdam.app.topics;

import org.jspecify.annotations.NullMarked;
