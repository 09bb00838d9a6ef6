package io.splashdam.server.api.share;

import io.splashdam.broker.Broker;
import io.splashdam.broker.coordinator.share.ShareCoordinator;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.Routes;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;

/** Lists the APIs for the records and the state of share partitions. */
public final class ShareApis {
    private ShareApis() {}

    public static void addTo(
            Routes routes,
            Broker broker,
            AdvertisedListener listener,
            PartitionLookup lookup,
            BooleanSupplier isListenerClosing) {
        routes.add(
                78, ShareFetchRequestData.class, new ShareFetch(broker.shares(), lookup, listener, isListenerClosing));
        routes.add(79, ShareAcknowledgeRequestData.class, new ShareAcknowledge(broker.shares(), lookup, listener));

        ShareCoordinator coordinator = broker.shareCoordinator();
        routes.add(83, InitializeShareGroupStateRequestData.class, new InitializeShareGroupState(coordinator));
        routes.add(84, ReadShareGroupStateRequestData.class, new ReadShareGroupState(coordinator));
        routes.add(85, WriteShareGroupStateRequestData.class, new WriteShareGroupState(coordinator));
        routes.add(86, DeleteShareGroupStateRequestData.class, new DeleteShareGroupState(coordinator));
        routes.add(87, ReadShareGroupStateSummaryRequestData.class, new ReadShareGroupStateSummary(coordinator));
    }
}
