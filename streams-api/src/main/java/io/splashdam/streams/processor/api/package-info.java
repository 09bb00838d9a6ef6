/**
 * The Processor API, with which applications write their own operators. A processor belongs to the thread of its
 * task, and receives one record at a time.
 */
@NullMarked
package io.splashdam.streams.processor.api;

import org.jspecify.annotations.NullMarked;
