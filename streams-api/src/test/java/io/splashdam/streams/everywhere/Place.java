package io.splashdam.streams.everywhere;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import java.util.Map;

/** The ways in which an application can run. */
enum Place {
    EMBEDDED(false, ExchangeMode.LOCAL),
    EMBEDDED_WITH_TOPICS(false, ExchangeMode.TOPIC),
    TCP_WITH_LOCAL_EXCHANGE(true, ExchangeMode.LOCAL),
    TCP(true, ExchangeMode.PACKED);

    private final boolean isOverTcp;
    private final ExchangeMode exchange;

    Place(boolean isOverTcp, ExchangeMode exchange) {
        this.isOverTcp = isOverTcp;
        this.exchange = exchange;
    }

    LogClient logClient(Splashdam splashdam, String bootstrap, Map<String, String> clientSettings) {
        return isOverTcp
                ? KafkaCluster.at(bootstrap, clientSettings)
                : Embedded.on(splashdam).unwrap(LogClient.class);
    }

    ExchangeMode exchange() {
        return exchange;
    }
}
