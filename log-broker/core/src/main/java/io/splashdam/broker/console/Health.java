package io.splashdam.broker.console;

import java.util.List;
import java.util.Map;

/**
 * Describes the condition of a broker, an application or a connector.
 *
 * @param isFailed true if only a restart helps
 * @param problems one line for each thing that needs attention
 * @param numbers further values for {@code /health}, by their names
 */
public record Health(
        String state, boolean isFailed, boolean isReady, List<String> problems, Map<String, Long> numbers) {}
