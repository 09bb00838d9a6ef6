/** Lists, describes, creates and configures topics. It has no state, and runs on the threads of the requests. */
@NullMarked
package io.splashdam.console.topics;

import org.jspecify.annotations.NullMarked;
