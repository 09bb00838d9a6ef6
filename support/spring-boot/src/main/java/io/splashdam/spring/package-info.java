/**
 * Runs a bean of {@code PipelineBuilder} as a service of Spring Boot. docs/guides/spring-boot.md describes it for users.
 *
 * <pre>
 *   splashdam.*, spring.kafka.* ─► PipelineKeys ─┬─► PipelineLifecycle ─► PipelineHealth, PipelineMeters
 *                                                └─► PipelineCommand, if the arguments name one
 * </pre>
 *
 * A thread of {@code PipelineLifecycle} runs the pipeline. Spring's threads start, observe and stop it.
 */
@NullMarked
package io.splashdam.spring;

import org.jspecify.annotations.NullMarked;
