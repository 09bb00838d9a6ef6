package io.splashdam.kraft.simulation;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.simulation.cluster.Controllers;
import io.splashdam.kraft.metadata.ImageConverter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.metadata.BeginTransactionRecord;
import org.apache.kafka.common.metadata.EndTransactionRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.KRaftVersion;

/** Checks that all controllers commit the same batches, and converts these to the images of brokers. */
final class CommittedMetadata implements Consumer<RecordBatch> {
    private final Map<Long, RecordBatch> batches = new HashMap<>();
    private final Consumer<ClusterImage> listener;
    private final ImageConverter converter =
            new ImageConverter(Controllers.CLUSTER_ID, BrokerConfig.defaults(), (resource, name) -> {
                throw new AssertionError("Expected brokers to accept the setting " + name + " of " + resource);
            });
    private MetadataImage image = MetadataImage.EMPTY;

    CommittedMetadata(Consumer<ClusterImage> listener) {
        this.listener = listener;
    }

    @Override
    public void accept(RecordBatch batch) {
        RecordBatch first = batches.putIfAbsent(batch.baseOffset(), batch);
        if (first != null && !first.equals(batch)) {
            throw new AssertionError("CommittedMetadata: one controller has committed " + first + ", another " + batch);
        }
        if (first == null && !batch.isControlBatch()) {
            replay(batch);
        }
    }

    private void replay(RecordBatch batch) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        for (var record : batch) {
            ApiMessage message = MetadataRecordSerde.INSTANCE
                    .read(new ByteBufferAccessor(record.value()), record.valueSize())
                    .message();
            // Only the first records of the cluster form a transaction, and they are in one batch.
            if (!(message instanceof BeginTransactionRecord || message instanceof EndTransactionRecord)) {
                delta.replay(message);
            }
        }
        image = delta.apply(
                new MetadataProvenance(batch.lastOffset(), batch.partitionLeaderEpoch(), batch.maxTimestamp(), true));
        listener.accept(converter.convert(image, SimulatedQuorum.HOSTS.size(), KRaftVersion.KRAFT_VERSION_1));
    }

    MetadataImage image() {
        return image;
    }
}
