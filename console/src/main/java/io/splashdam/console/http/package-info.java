/** Admits requests, finds their routes, and converts them from and to JSON. Runs on the threads of the HTTP server. */
@NullMarked
package io.splashdam.console.http;

import org.jspecify.annotations.NullMarked;
