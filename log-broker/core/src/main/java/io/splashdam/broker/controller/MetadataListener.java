package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import java.io.IOException;

/** Applies committed metadata to a broker. It learns only the result of replaying the log, not which request caused it. */
public interface MetadataListener {
    /**
     * Brings the broker to the state that an image describes. The image may contain any number of changes. Called by the
     * controller's thread, before the requests that caused the changes complete.
     *
     * @throws IOException if logs cannot be created or deleted. The image is not published then. The next call applies
     *     the remaining changes
     */
    void onImage(ClusterImage image) throws IOException;
}
