/** Sends requests to other nodes. Each {@code ControllerChannel} has a thread; everything else blocks its caller. */
@NullMarked
package io.splashdam.kraft.rpc;

import org.jspecify.annotations.NullMarked;
