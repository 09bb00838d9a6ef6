/** Opens the data directory of a broker that is not running, for several commands. The command's thread owns it. */
@NullMarked
package io.splashdam.app.stopped;

import org.jspecify.annotations.NullMarked;
