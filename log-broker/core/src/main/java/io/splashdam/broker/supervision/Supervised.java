package io.splashdam.broker.supervision;

import java.util.List;

/** Represents a component with essential threads. */
public interface Supervised {
    /** Returns its threads, including those that have not started. Called by the supervisor; must not block. */
    List<Progress> threads();
}
