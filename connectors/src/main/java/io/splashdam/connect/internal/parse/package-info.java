/**
 * Contains the steps with which the public formats parse text. All classes are pure.
 *
 * <p>This package cannot use {@code BadFormat}, because the public formats depend on this package. A method that rejects its input
 * therefore takes a function {@code failure}, which creates the exception from the reason.
 */
@NullMarked
package io.splashdam.connect.internal.parse;

import org.jspecify.annotations.NullMarked;
