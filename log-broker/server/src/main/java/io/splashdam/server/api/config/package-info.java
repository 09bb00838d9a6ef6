/** Implements the APIs that describe and change the configs of topics, brokers, groups and loggers. */
@NullMarked
package io.splashdam.server.api.config;

import org.jspecify.annotations.NullMarked;
