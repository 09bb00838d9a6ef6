/** Sends the requests of commands to the JSON APIs of Kafka Connect and of the console. */
@NullMarked
package io.splashdam.app.rest;

import org.jspecify.annotations.NullMarked;
