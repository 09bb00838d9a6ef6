/**
 * Places tasks on processes, for the assignors of applications (KIP-924). The classes have no side effects other than
 * changes of their arguments, and are used by one thread. They depend only on the API.
 */
@NullMarked
package io.splashdam.streams.processor.assignment.internals;

import org.jspecify.annotations.NullMarked;
