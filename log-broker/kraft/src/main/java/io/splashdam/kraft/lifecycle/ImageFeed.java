package io.splashdam.kraft.lifecycle;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.controller.MetadataListener;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.kraft.concurrent.TaskThread;
import io.splashdam.kraft.metadata.ImageConverter;
import io.splashdam.kraft.raft.RaftNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.jspecify.annotations.Nullable;

/**
 * Passes the latest metadata to the broker, on a thread of its own. Images that arrive meanwhile are skipped. The starting
 * thread owns the state until it calls {@link #subscribe}.
 */
public final class ImageFeed implements Supervised, AutoCloseable {
    private static final RepeatLog log = RepeatLog.of(ImageFeed.class);
    private static final long RETRY_MS = 1_000;

    private final TaskThread thread = new TaskThread("splashdam-metadata");
    private final AtomicBoolean isPending = new AtomicBoolean();
    private final CompletableFuture<Void> unfenced = new CompletableFuture<>();
    private final RaftNode raft;
    private final long brokerEpoch;
    private final ImageConverter converter;
    private @Nullable ClusterImage applied;
    private boolean isRetryPending;
    private volatile long appliedOffset = -1;

    /** Creates the feed of a registered broker. */
    public ImageFeed(BrokerConfig config, RaftNode raft, long brokerEpoch) {
        this.raft = raft;
        this.brokerEpoch = brokerEpoch;
        converter = new ImageConverter(raft.identity().requiredClusterId(), config, ImageFeed::onIgnored);
    }

    /** The value is not logged, because a setting that is unknown here may be a secret. */
    private static void onIgnored(ConfigResource resource, String key) {
        log.warn(EventLine.of("setting.ignored")
                .with("type", resource.type().name().toLowerCase(Locale.ROOT))
                .with("name", resource.name())
                .with("key", key)
                .toString());
    }

    /** Converts an image for the broker. */
    public ClusterImage convert(MetadataImage image) {
        return converter.convert(image, raft.voters().size(), raft.client().kraftVersion());
    }

    /**
     * Passes the current image and all later ones to the listener.
     *
     * @param reportOffset is called when the controller waits for {@link #appliedOffset} to let a broker shut down
     */
    public void subscribe(MetadataListener listener, Runnable reportOffset) {
        raft.image().addListener(() -> schedule(listener, reportOffset));
        schedule(listener, reportOffset);
    }

    private void schedule(MetadataListener listener, Runnable reportOffset) {
        if (isPending.compareAndSet(false, true)) {
            thread.execute(() -> deliver(listener, reportOffset));
        }
    }

    /** Newer images do not wait for the retry, because they may elect the leaders of other partitions. */
    private void retryLater(MetadataListener listener, Runnable reportOffset) {
        if (!isRetryPending) {
            isRetryPending = true;
            thread.after(RETRY_MS, () -> {
                isRetryPending = false;
                schedule(listener, reportOffset);
            });
        }
    }

    private void deliver(MetadataListener listener, Runnable reportOffset) {
        isPending.set(false);
        MetadataImage image = raft.image().get();
        BrokerRegistration self = image.cluster().broker(raft.identity().nodeId());
        if (self == null || self.epoch() != brokerEpoch) {
            // The leaderships in this image belong to another process with the same id. The next heartbeat stops this
            // one.
            return;
        }
        if (!apply(image, listener)) {
            retryLater(listener, reportOffset);
            return;
        }
        appliedOffset = image.offset();
        if (!self.fenced()) {
            unfenced.complete(null);
        }
        if (image.cluster().brokers().values().stream()
                .anyMatch(broker -> broker.inControlledShutdown() && !broker.fenced())) {
            reportOffset.run();
        }
    }

    private boolean apply(MetadataImage image, MetadataListener listener) {
        try {
            ClusterImage converted = convert(image);
            if (converted != applied) {
                listener.onImage(converted);
                applied = converted;
            }
            return true;
        } catch (IOException | RuntimeException e) {
            log.error("The metadata at offset {} cannot be applied. The broker keeps trying.", image.offset(), e);
            return false;
        }
    }

    /** Returns the offset of the last metadata record that the listener has applied, or -1. Any thread may call it. */
    public long appliedOffset() {
        return appliedOffset;
    }

    /** Returns a future that completes when the listener has applied an image in which this broker is not fenced. */
    public CompletableFuture<Void> unfenced() {
        return unfenced;
    }

    @Override
    public List<Progress> threads() {
        return thread.threads();
    }

    @Override
    public void close() {
        thread.close();
    }
}
