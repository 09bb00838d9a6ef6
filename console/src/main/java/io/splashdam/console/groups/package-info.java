/** The screen of consumer groups: their lag, their members, and the reset of their offsets. Only the check has state. */
@NullMarked
package io.splashdam.console.groups;

import org.jspecify.annotations.NullMarked;
