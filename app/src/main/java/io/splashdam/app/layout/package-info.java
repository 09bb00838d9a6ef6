/**
 * Reads where the replicas of a cluster are, for the commands that show or change that. It runs on the command's thread
 * and depends only on {@code shell} and {@code console.replicas}.
 */
@NullMarked
package io.splashdam.app.layout;

import org.jspecify.annotations.NullMarked;
