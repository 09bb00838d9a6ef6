/**
 * The command {@code splashdam repair}, which copies a replica again, or gives up damaged records. It runs on the main
 * thread.
 */
@NullMarked
package io.splashdam.app.repair;

import org.jspecify.annotations.NullMarked;
