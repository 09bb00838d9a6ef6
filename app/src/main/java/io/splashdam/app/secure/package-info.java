/**
 * Implements {@code splashdam secure} and {@code splashdam users}, which create certificates and passwords.
 *
 * <p>Everything runs on the command's thread. Passwords are never accepted as arguments, which other users could see.
 */
@NullMarked
package io.splashdam.app.secure;

import org.jspecify.annotations.NullMarked;
