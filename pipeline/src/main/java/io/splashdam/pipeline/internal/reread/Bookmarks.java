package io.splashdam.pipeline.internal.reread;

import java.util.List;
import java.util.Map;

/** Gives access to the offsets that have been stored for a topic, and that must keep their place among its records. */
public interface Bookmarks {

    /** Returns an offset for each partition, by the name of the bookmark. */
    Map<String, List<Long>> read();

    /** Replaces the offsets of the bookmarks that {@link #read} has returned. */
    void write(Map<String, List<Long>> moved);
}
