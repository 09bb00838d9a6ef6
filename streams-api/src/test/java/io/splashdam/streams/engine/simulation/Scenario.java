package io.splashdam.streams.engine.simulation;

import java.util.List;

/**
 * Says what one run of the simulation does, and what it must produce.
 *
 * @param input in the order of positions
 * @param isLive false if the whole input is in the log at the start
 * @param switchesToArrival true if the last application is restarted with {@code processing.order=arrival}
 */
record Scenario(
        Pipeline pipeline, List<SourceRecord> input, boolean isLive, boolean switchesToArrival, Results expected) {}
