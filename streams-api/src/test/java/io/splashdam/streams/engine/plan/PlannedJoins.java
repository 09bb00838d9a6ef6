package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.ProcessorTopology;

/** Runs the pass for foreign-key joins alone. Kafka's layout repeats some results after an outdated response. */
public final class PlannedJoins {
    private PlannedJoins() {}

    public static ProcessorTopology of(ProcessorTopology declared) {
        Semantics semantics = Semantics.embedded("app", null, new DefaultSerdes(null, null));
        Draft draft = new Draft(declared, semantics, Catalog.ofNewApplication(topic -> 1));
        ForwardJoins.apply(draft);
        return draft.topology();
    }
}
