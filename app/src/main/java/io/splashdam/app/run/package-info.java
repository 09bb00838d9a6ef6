/**
 * Gives the commands of the module {@code pipeline}, such as {@code run} and {@code serve}, the pipeline of a file or of
 * {@code --app}. The main thread owns all objects.
 */
@NullMarked
package io.splashdam.app.run;

import org.jspecify.annotations.NullMarked;
