package io.splashdam.server.api.transaction;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.server.api.request.Routes;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;

/** Lists the APIs for producer ids and transactions. */
public final class TransactionApis {
    private TransactionApis() {}

    public static void addTo(Routes routes, Broker broker) {
        Supplier<ClusterImage> images = broker::image;
        TransactionCoordinator transactions = broker.transactions();
        Topics topics = broker.topics();
        routes.add(22, InitProducerIdRequestData.class, new InitProducerId(broker.controller(), transactions));
        routes.add(24, AddPartitionsToTxnRequestData.class, new AddPartitionsToTxn(images, transactions));
        routes.add(25, AddOffsetsToTxnRequestData.class, new AddOffsetsToTxn(topics, broker.groups(), transactions));
        routes.add(26, EndTxnRequestData.class, new EndTxn(transactions));
        routes.add(27, WriteTxnMarkersRequestData.class, new WriteTxnMarkers(broker.markers()));
        routes.add(28, TxnOffsetCommitRequestData.class, new TxnOffsetCommit(images, topics, broker.verifier()));
        routes.add(65, DescribeTransactionsRequestData.class, new DescribeTransactions(transactions));
        routes.add(66, ListTransactionsRequestData.class, new ListTransactions(transactions, broker.clock()));
    }
}
