/** Implements the APIs of classic groups, consumer groups, streams groups and offsets. The group coordinator holds their state. */
@NullMarked
package io.splashdam.server.api.group;

import org.jspecify.annotations.NullMarked;
