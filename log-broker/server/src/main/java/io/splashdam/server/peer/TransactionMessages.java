package io.splashdam.server.peer;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.routing.TransactionPeers.Markers;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;

/** Converts the requests and results of the transaction protocol between brokers to and from Kafka's messages. */
final class TransactionMessages {
    /** Version 2 adds the transaction version (KIP-1228), which is left out for older brokers. */
    static final short WRITE_MARKERS_VERSION = 2;

    static final short ADD_PARTITIONS_VERSION = 5;

    private TransactionMessages() {}

    static WriteTxnMarkersRequestData writeMarkers(List<Markers> markers) {
        WriteTxnMarkersRequestData request = new WriteTxnMarkersRequestData();
        for (Markers each : markers) {
            TransactionWrite.EndMarker marker = each.marker();
            WritableTxnMarker entry = new WritableTxnMarker()
                    .setProducerId(marker.producerId())
                    .setProducerEpoch(marker.epoch())
                    .setTransactionResult(marker.isCommit())
                    .setCoordinatorEpoch(marker.coordinatorEpoch())
                    .setTransactionVersion(
                            (byte) (marker.isVersion2() ? TransactionVersion.VERSION_2 : TransactionVersion.MIN));
            byTopic(each.partitions())
                    .forEach((topic, numbers) -> entry.topics()
                            .add(new WritableTxnMarkerTopic().setName(topic).setPartitionIndexes(numbers)));
            request.markers().add(entry);
        }
        return request;
    }

    static List<Map<TopicPartition, ErrorCode>> results(List<Markers> sent, WriteTxnMarkersResponseData response) {
        Map<Long, Map<TopicPartition, ErrorCode>> byProducer = new HashMap<>();
        for (var marker : response.markers()) {
            Map<TopicPartition, ErrorCode> errors =
                    byProducer.computeIfAbsent(marker.producerId(), id -> new HashMap<>());
            for (var topic : marker.topics()) {
                for (var each : topic.partitions()) {
                    errors.put(new TopicPartition(topic.name(), each.partitionIndex()), ErrorCode.of(each.errorCode()));
                }
            }
        }
        return sent.stream()
                .map(each -> byProducer.getOrDefault(each.marker().producerId(), Map.of()))
                .toList();
    }

    static AddPartitionsToTxnRequestData addPartitions(List<AddPartitionsRequest> transactions) {
        AddPartitionsToTxnRequestData request = new AddPartitionsToTxnRequestData();
        for (AddPartitionsRequest each : transactions) {
            AddPartitionsToTxnTransaction entry = new AddPartitionsToTxnTransaction()
                    .setTransactionalId(each.transactionalId())
                    .setProducerId(each.producerId())
                    .setProducerEpoch(each.epoch())
                    .setVerifyOnly(!each.isVersion2());
            byTopic(each.partitions())
                    .forEach((topic, numbers) -> entry.topics()
                            .add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(numbers)));
            request.transactions().add(entry);
        }
        return request;
    }

    static List<Map<TopicPartition, ErrorCode>> results(
            List<AddPartitionsRequest> sent, AddPartitionsToTxnResponseData response) {
        return sent.stream().map(each -> result(each, response)).toList();
    }

    private static Map<TopicPartition, ErrorCode> result(
            AddPartitionsRequest sent, AddPartitionsToTxnResponseData response) {
        Map<TopicPartition, ErrorCode> errors = new HashMap<>();
        var transaction = response.resultsByTransaction().find(sent.transactionalId());
        if (response.errorCode() != ErrorCode.NONE.code()) {
            sent.partitions().forEach(each -> errors.put(each, ErrorCode.of(response.errorCode())));
        } else if (transaction != null) {
            for (var topic : transaction.topicResults()) {
                for (var each : topic.resultsByPartition()) {
                    errors.put(
                            new TopicPartition(topic.name(), each.partitionIndex()),
                            ErrorCode.of(each.partitionErrorCode()));
                }
            }
        }
        return errors;
    }

    private static Map<String, List<Integer>> byTopic(Set<TopicPartition> partitions) {
        Map<String, List<Integer>> topics = new HashMap<>();
        for (TopicPartition each : partitions) {
            topics.computeIfAbsent(each.topic(), topic -> new ArrayList<>()).add(each.partition());
        }
        return topics;
    }
}
