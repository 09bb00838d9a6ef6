package io.splashdam.console.watch;

import io.splashdam.console.snapshot.Snapshot;
import java.util.List;

/** Finds what needs attention. Called for each snapshot, by one thread at a time. It should take microseconds. */
public interface Check {
    /** Returns what is wrong now. */
    List<Finding> findings(Snapshot snapshot);
}
