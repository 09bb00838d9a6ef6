/**
 * Lays out the diagrams of topologies and of the console, as in Sugiyama, Tagawa and Toda, "Methods for visual
 * understanding of hierarchical system structures" (1981). Pure.
 */
@NullMarked
package io.splashdam.broker.graph;

import org.jspecify.annotations.NullMarked;
