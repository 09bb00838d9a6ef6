/**
 * Contains {@link io.splashdam.connect.topic.TopicSource}, which copies a topic of another cluster.
 */
@NullMarked
package io.splashdam.connect.topic;

import org.jspecify.annotations.NullMarked;
