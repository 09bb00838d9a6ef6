package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says up to which input the candidate runs, and which live results come from that input. Immutable.
 *
 * @param inputs the end of each partition, by input topic
 * @param processed those of the inputs that the live version reads
 * @param times how far the live operators had come, by application id
 * @param clocks how far the wall clock had advanced the live event time, by application id
 * @param closesWindows true if the live version has closed its last windows here
 * @param results by the topics that exist in the live log
 * @param obstacles the input before the cut whose results the live version has yet to write
 */
record Cut(
        Map<String, List<Long>> inputs,
        Set<String> processed,
        Map<String, StoredApplication.Progress> times,
        Map<String, Map<String, Long>> clocks,
        boolean closesWindows,
        Map<String, ResultEnds> results,
        List<Obstacle> obstacles) {

    /**
     * Locates the cut in a topic with live results. The records between the two offsets of a partition are <i>unsettled</i>.
     *
     * @param settled the records before these offsets come from input before the cut
     * @param complete all results of the input before the cut precede these offsets
     */
    record ResultEnds(String topicId, List<Long> settled, List<Long> complete) {}
}
