/** Finds the public API, and checks its border. */
package io.splashdam.tests.api;
