/**
 * Converts the offsets that the sources of earlier releases have stored (docs/internals/formats.md#migrations). The classes spell out the
 * offsets of format 4, and run on the thread that migrates the pipeline.
 */
@NullMarked
package io.splashdam.connect.internal.migration;

import org.jspecify.annotations.NullMarked;
