package org.apache.kafka.controller;

import java.util.concurrent.TimeUnit;
import org.apache.kafka.metadata.BrokerRegistration;

/** Ends the session of a broker. This class is Splashdam's; it is in Kafka's package because sessions are not public. */
public final class BrokerSessions {
    private static final long LONG_AGO_NS = TimeUnit.DAYS.toNanos(30);

    private BrokerSessions() {}

    /**
     * Lets the session of a broker expire if it is fenced, so that its next process can register at once. Takes effect
     * before all operations that are passed to the controller afterwards.
     */
    public static void expireIfFenced(QuorumController controller, int brokerId) {
        controller.appendControlEvent("expireSession", () -> {
            BrokerRegistration broker = controller.clusterControl().registration(brokerId);
            if (controller.isActive() && broker != null && broker.fenced()) {
                BrokerHeartbeatTracker tracker =
                        controller.clusterControl().heartbeatManager().tracker();
                tracker.updateContactTime(
                        new BrokerIdAndEpoch(brokerId, broker.epoch()),
                        tracker.time().nanoseconds() - LONG_AGO_NS);
            }
        });
    }
}
