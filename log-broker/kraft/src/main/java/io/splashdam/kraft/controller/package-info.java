/**
 * Serves Kafka's controller on the controller listener. Requests are decoded on the listener's event loop, and are
 * decided on the thread of the controller or of the Raft client.
 */
@NullMarked
package io.splashdam.kraft.controller;

import org.jspecify.annotations.NullMarked;
