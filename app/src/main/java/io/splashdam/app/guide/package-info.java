/**
 * Runs the Java examples of Markdown pages, for readers and for the build. CONTRIBUTING.md describes how a page marks
 * them. Everything runs on the main thread.
 */
@NullMarked
package io.splashdam.app.guide;

import org.jspecify.annotations.NullMarked;
