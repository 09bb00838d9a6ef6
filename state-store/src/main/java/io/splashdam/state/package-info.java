/**
 * Describes state stores, and defines the interfaces of the backends that hold their entries. The descriptions are
 * immutable. The task's thread owns all other objects, unless a class says otherwise.
 */
@NullMarked
package io.splashdam.state;

import org.jspecify.annotations.NullMarked;
