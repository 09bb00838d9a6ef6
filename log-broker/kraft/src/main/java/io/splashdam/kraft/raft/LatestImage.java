package io.splashdam.kraft.raft;

import io.splashdam.broker.observe.EventLine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the latest committed metadata. Written by the thread of Kafka's metadata loader; any thread may read it. */
public final class LatestImage implements MetadataPublisher {
    private static final Logger log = LoggerFactory.getLogger(LatestImage.class);

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private boolean isFrozen;

    /** Returns the image. It is empty until the node has caught up with the quorum for the first time. */
    public MetadataImage get() {
        return image;
    }

    /** Adds a listener for new images and for changes of the active controller. It must not block. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    /** Returns a future that completes with the first image that meets a condition. */
    public CompletableFuture<MetadataImage> when(Predicate<MetadataImage> condition) {
        var met = new CompletableFuture<MetadataImage>();
        Runnable check = () -> {
            MetadataImage current = image;
            if (condition.test(current)) {
                met.complete(current);
            }
        };
        listeners.add(check);
        check.run();
        return met.whenComplete((result, failure) -> listeners.remove(check));
    }

    /** Ignores all further images. */
    void freeze() {
        isFrozen = true;
    }

    @Override
    public String name() {
        return "LatestImage";
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage next, LoaderManifest manifest) {
        if (!isFrozen) {
            image = next;
            listeners.forEach(Runnable::run);
        }
    }

    @Override
    public void onControllerChange(LeaderAndEpoch leader) {
        leader.leaderId()
                .ifPresent(id -> log.info(EventLine.of("controller.elected")
                        .with("node", id)
                        .with("epoch", leader.epoch())
                        .toString()));
        listeners.forEach(Runnable::run);
    }

    @Override
    public void close() {}
}
