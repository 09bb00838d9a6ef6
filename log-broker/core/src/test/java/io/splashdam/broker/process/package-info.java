/** Runs third-party programs in separate processes, for the tests of several modules. */
package io.splashdam.broker.process;
