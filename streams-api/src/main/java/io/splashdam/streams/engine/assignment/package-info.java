/**
 * Assigns tasks to the members of a group, and describes the group to the assignors of applications (KIP-924). The
 * classes have no side effects other than changes of their arguments, and are used by one thread. They depend only on
 * the API.
 */
@NullMarked
package io.splashdam.streams.engine.assignment;

import org.jspecify.annotations.NullMarked;
