/** What the tests of several modules share: programs in separate processes, and the size of long tests. */
package io.splashdam.broker.process;
