package io.splashdam.streams.everywhere;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.runtime.Exchange;
import io.splashdam.streams.engine.runtime.LogClient;
import java.util.Map;

/** The ways in which an application can run. */
enum Place {
    EMBEDDED(false, Exchange.LOCAL),
    EMBEDDED_WITH_TOPICS(false, Exchange.TOPIC),
    TCP_WITH_LOCAL_EXCHANGE(true, Exchange.LOCAL),
    TCP(true, Exchange.PACKED);

    private final boolean isOverTcp;
    private final Exchange exchange;

    Place(boolean isOverTcp, Exchange exchange) {
        this.isOverTcp = isOverTcp;
        this.exchange = exchange;
    }

    LogClient logClient(Splashdam splashdam, String bootstrap, Map<String, String> clientSettings) {
        return isOverTcp ? KafkaCluster.at(bootstrap, clientSettings) : Embedded.on(splashdam);
    }

    Exchange exchange() {
        return exchange;
    }
}
