/** Tests that kill processes with SIGKILL and check what exists afterwards. */
package io.splashdam.server.kill;
