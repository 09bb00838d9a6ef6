package io.splashdam.spring;

import io.splashdam.broker.Splashdam;
import java.util.AbstractList;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects Spring's Kafka clients to the embedded broker. The address is looked up when the first client opens. The pipeline's
 * functions may therefore use a {@code KafkaTemplate}, although the broker is opened with the pipeline's keys. Thread-safe.
 */
final class EmbeddedConnection implements KafkaConnectionDetails {
    private final SingletonSupplier<String> address;

    EmbeddedConnection(Supplier<Splashdam> broker) {
        this.address = SingletonSupplier.of(() -> broker.get().listen(0));
    }

    @Override
    public List<String> getBootstrapServers() {
        return new AbstractList<>() {
            @Override
            public String get(int index) {
                return List.of(address.obtain()).get(index);
            }

            @Override
            public int size() {
                return 1;
            }
        };
    }

    @Override
    public String getSecurityProtocol() {
        return "PLAINTEXT";
    }
}
