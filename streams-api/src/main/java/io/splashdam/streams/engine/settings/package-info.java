/**
 * Defines and parses the settings of applications. {@link io.splashdam.streams.engine.settings.SettingDefinitions} has
 * one line for each setting. Nothing here has mutable state.
 */
@NullMarked
package io.splashdam.streams.engine.settings;

import org.jspecify.annotations.NullMarked;
