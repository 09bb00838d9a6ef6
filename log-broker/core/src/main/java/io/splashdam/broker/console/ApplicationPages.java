package io.splashdam.broker.console;

import io.splashdam.broker.access.HttpUsers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Represents an application on a {@link Site}. Its pages are below {@code /applications/NAME}. Thread-safe. */
public interface ApplicationPages extends Component {
    /** Returns the users who may read the pages. */
    HttpUsers readers();

    /** Returns true if the application has a store with this name. */
    boolean hasStore(String store);

    /** Returns the page with this path below the application. The user has been admitted. May block. */
    Page page(List<String> path, Request request);

    /** Returns the current report. May block briefly, but does not wait for a function of the user. */
    InstanceReport report();

    /**
     * Returns what a look has seen so far, or null if there is no such node. The first call begins the look, which ends soon after
     * the last call. The caller has checked that its user may read all inputs.
     *
     * @param id is chosen by the viewer
     * @param node any node of the step
     */
    @Nullable
    LookReport look(String id, String node);
}
