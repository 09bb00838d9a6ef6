/**
 * Provides what the APIs of all areas share: the context of a request, its permissions, quotas and timing, and the lookup of
 * partitions and addresses. The event loop of a connection owns its {@link ClientSession}.
 */
@NullMarked
package io.splashdam.server.api.request;

import org.jspecify.annotations.NullMarked;
