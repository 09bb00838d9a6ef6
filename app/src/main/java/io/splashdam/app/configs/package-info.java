/**
 * The command {@code splashdam configs}, which shows and changes settings of topics, brokers, groups, loggers and
 * client metrics.
 *
 * <pre>
 *   ConfigsCommand (options) ─► EntityType and name ─► ConfigsAdmin (admin client) ─► ConfigRow ─► table or JSON
 *                            └► AddConfigParser (pure: parses --add-config)
 * </pre>
 */
@NullMarked
package io.splashdam.app.configs;

import org.jspecify.annotations.NullMarked;
