package io.splashdam.streams.engine.matcher;

import java.util.List;

/** Describes what an event would do to the attempts of a key. All conditions have been called, and nothing has changed yet. */
public final class Move {
    final Event event;

    /** The next branches of each cohort. */
    final List<List<Branch>> ofCohorts;

    /** The branches of the attempt that the event begins, if any. */
    final List<Branch> begun;

    final long heldEvents;

    private final boolean endsOldest;

    Move(Event event, List<List<Branch>> ofCohorts, List<Branch> begun, long heldEvents, boolean endsOldest) {
        this.event = event;
        this.ofCohorts = ofCohorts;
        this.begun = begun;
        this.heldEvents = heldEvents;
        this.endsOldest = endsOldest;
    }

    /** Returns true if the partial matches would hold more events. An event that decides the oldest attempt makes room, and is never refused. */
    public boolean exceeds(int limit) {
        return heldEvents > limit && !endsOldest;
    }
}
