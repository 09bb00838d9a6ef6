package io.splashdam.server;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SampleRequest;
import io.splashdam.broker.access.SecurityFixtures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/** A broker with ACLs, the users root, alice and eve, and the topics orders and secret. Closes its clients. */
final class AuthorizedBroker implements AutoCloseable {
    private final Splashdam splashdam = Splashdam.inMemory(SecurityFixtures.brokerSettings());
    private final List<RawClient> clients = new ArrayList<>();
    final String bootstrap = splashdam.listen(0);
    final Broker broker = Broker.of(splashdam);

    AuthorizedBroker() {
        List.of("root", "alice", "eve").forEach(user -> SecurityFixtures.addUser(broker, user));
        List.of("orders", "secret").forEach(topic -> splashdam.client().createTopic(topic, 1, Map.of()));
    }

    RawClient as(String user) {
        RawClient client = new RawClient(bootstrap);
        clients.add(client);
        return client.as(user);
    }

    static <Q extends ApiMessage> Q sample(Q empty, int version, String topic, Map<String, Object> fields) {
        var sample = new SampleRequest(ApiKeys.forId(empty.apiKey()), topic, Uuid.ZERO_UUID, "group", "id");
        fields.forEach(sample::set);
        empty.read(new ByteBufferAccessor(sample.encode(version)), (short) version);
        return empty;
    }

    static FetchRequestData fetch(String topic) {
        return sample(new FetchRequestData(), 12, topic, Map.of());
    }

    static ProduceResponseData produce(RawClient client, String topic, int bytes) {
        return client.ask(
                sample(new ProduceRequestData(), 9, topic, Map.of("records", RawClient.records("x".repeat(bytes)))),
                9,
                ProduceResponseData.class);
    }

    @Override
    public void close() {
        clients.forEach(RawClient::close);
        splashdam.close();
    }
}
