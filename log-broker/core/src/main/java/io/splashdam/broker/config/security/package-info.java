/**
 * Defines the security settings of a broker: TLS, SASL and authorization.
 *
 * <p>{@link io.splashdam.broker.config.security.ListenerSecurity} holds the settings of one listener. All classes are immutable.
 * The package depends on {@code config.setting}. In {@code config}, {@code AuthenticationConfig} combines the settings of all
 * listeners.
 */
@NullMarked
package io.splashdam.broker.config.security;

import org.jspecify.annotations.NullMarked;
