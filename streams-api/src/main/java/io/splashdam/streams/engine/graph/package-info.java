/** Searches and orders any directed graph, such as the nodes of a topology or the parts of a pipeline. Has no state. */
@NullMarked
package io.splashdam.streams.engine.graph;

import org.jspecify.annotations.NullMarked;
