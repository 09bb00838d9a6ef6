package io.splashdam.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.Metrics;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PagesTest {
    private static final HttpGuard GUARD = new HttpGuard("names", List.of("broker"));

    private record Counts(String name, HttpUsers readers, Health health, InstanceReport report)
            implements ApplicationPages {
        @Override
        public boolean hasStore(String store) {
            return true;
        }

        @Override
        public Page page(List<String> path, Request request) {
            return Page.of("text/plain", "12");
        }

        @Override
        public LookReport look(String id, String node) {
            return null;
        }

        @Override
        public void writeTo(MetricPage page) {}
    }

    @Test
    void consoleWithoutLoginsShowsStoresOnlyOnItsMachine() throws UnknownHostException {
        Site console = Site.ofBroker(GUARD, HttpUsers.EVERYONE, new Metrics(1), () -> null);

        assertThat(status(console, "127.0.0.1", "localhost:80")).isEqualTo(Page.OK);
        assertThat(status(console, "127.0.0.1", "rebound.example:80")).isEqualTo(Page.FORBIDDEN);
        assertThat(status(console, "192.0.2.1", "broker:80")).isEqualTo(Page.FORBIDDEN);
        assertThat(status(console, "127.0.0.1", "broker:80")).isEqualTo(Page.FORBIDDEN);
        assertThat(status(console.withoutComponents(GUARD), "192.0.2.1", "broker:80"))
                .isEqualTo(Page.OK);
        assertThat(status(console.withoutComponents(GUARD), "192.0.2.1", "rebound.example:80"))
                .isEqualTo(Page.FORBIDDEN);
    }

    private static int status(Site site, String peer, String host) throws UnknownHostException {
        site.addApplication(new Counts("app", HttpUsers.EVERYONE, null, null));
        Request request = new Request(
                URI.create("/stores/counts/a"), Map.of("Host", host)::get, InetAddress.getByName(peer), false, null);
        return new Pages(site, GUARD, null).at(request).status();
    }
}
