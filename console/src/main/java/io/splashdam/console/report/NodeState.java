package io.splashdam.console.report;

import org.jspecify.annotations.Nullable;

/**
 * Holds what is known about a node.
 *
 * @param report null if the node has not reported for some seconds
 * @param silence a sentence that says why there is no report, or empty
 */
public record NodeState(int id, @Nullable NodeReport report, String silence) {}
