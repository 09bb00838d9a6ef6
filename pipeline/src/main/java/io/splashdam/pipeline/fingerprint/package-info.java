/** Hashes the code of applications, so that a start notices an edit. Has no state. */
@NullMarked
package io.splashdam.pipeline.fingerprint;

import org.jspecify.annotations.NullMarked;
