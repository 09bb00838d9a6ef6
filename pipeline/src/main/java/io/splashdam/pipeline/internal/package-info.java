/** The packages below this one implement pipelines. They are not API; the README of the module lists them in the order of their dependencies. */
@NullMarked
package io.splashdam.pipeline.internal;

import org.jspecify.annotations.NullMarked;
