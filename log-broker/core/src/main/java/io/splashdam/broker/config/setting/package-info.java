/**
 * Provides the types with which settings are defined, parsed and validated.
 *
 * <p>A {@link io.splashdam.broker.config.setting.Setting} defines one setting, and {@link
 * io.splashdam.broker.config.setting.Settings} holds the validated values. An invalid value causes a {@link
 * io.splashdam.broker.config.setting.ConfigException}. The definitions themselves are in {@code config} and {@code
 * config.security}. No state is shared between threads unless it is immutable.
 */
@NullMarked
package io.splashdam.broker.config.setting;

import org.jspecify.annotations.NullMarked;
