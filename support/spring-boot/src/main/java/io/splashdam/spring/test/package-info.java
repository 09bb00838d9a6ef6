/** Runs an application's pipeline in a test, on a broker that ends with the test's context. */
@NullMarked
package io.splashdam.spring.test;

import org.jspecify.annotations.NullMarked;
