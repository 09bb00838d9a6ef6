package io.splashdam.broker.console;

import io.splashdam.broker.access.HttpUsers;
import java.util.List;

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
}
