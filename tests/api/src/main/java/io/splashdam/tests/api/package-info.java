/** Finds the public API, and writes it as a jar for the comparison with the last release. */
package io.splashdam.tests.api;
