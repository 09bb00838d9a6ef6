/** Finds the schema registry for the commands that use one. Runs on the command's thread. */
@NullMarked
package io.splashdam.app.registry;

import org.jspecify.annotations.NullMarked;
