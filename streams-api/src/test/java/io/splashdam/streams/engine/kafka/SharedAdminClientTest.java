package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.junit.jupiter.api.Test;

class SharedAdminClientTest {
    private final ClientSettings settings = ClientSettings.of("127.0.0.1:1", Map.of());
    private final SharedAdminClient calls =
            new SharedAdminClient(settings, new SharedClients.OfConnection(settings.clients(), false).with(settings));

    @Test
    void staysOpenUntilAllWhoUseItHaveClosedIt() {
        calls.retain();
        calls.retain();
        Admin shared = client();
        calls.close();
        assertThat(client()).isSameAs(shared);
        calls.close();
        assertThat(client()).isNotSameAs(shared);
        calls.close();
    }

    private Admin client() {
        return calls.call("nothing", KafkaFuture::completedFuture);
    }
}
