/**
 * Contains the formats in which the sources of {@code io.splashdam.connect.file} read files. All classes are immutable.
 */
@NullMarked
package io.splashdam.connect.format;

import org.jspecify.annotations.NullMarked;
