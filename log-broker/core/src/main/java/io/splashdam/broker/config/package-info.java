/**
 * The settings of brokers, topics and consumer groups: names, defaults and validation. Other packages receive typed
 * configuration records, never text.
 *
 * <pre>
 *  file ─┐
 *  KAFKA_… ─┤    (the environment variables of Kafka's container images)
 *  SPLASHDAM_… ─┼─► BrokerConfigSources ─► BrokerConfig ─► NetworkConfig, RingConfig, GroupConfig …
 *  --set ─┘                                    │ defaults
 *  overrides of a topic ───────────────────► TopicConfig ─► LogConfig
 *                                              └─► ConfigDescription (DescribeConfigs)
 * </pre>
 *
 * <p>All classes are immutable and free of I/O, except for the reading of the configuration file. An invalid setting
 * causes a {@link io.splashdam.broker.config.setting.ConfigException} with the key, the value and a remedy. {@code BrokerSettings} and
 * {@code TopicSettings} define all settings. {@code KafkaKeys} defines how Kafka's other settings are treated.
 * The settings of TLS, SASL and authorization are in {@code config.security}, and the types for all settings in {@code config.setting}.
 */
@NullMarked
package io.splashdam.broker.config;

import org.jspecify.annotations.NullMarked;
