package io.splashdam.app.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.doctor.Finding.Status;
import io.splashdam.shell.Address;
import io.splashdam.shell.WireProbe;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests how the doctor evaluates advertised addresses, clocks and versions. */
class JudgementTest {
    private static final Address ASKED = new Address("kafka.example", 9092);

    @Test
    void advertisedLocalhostFailsForRemoteClients() throws Exception {
        Finding finding = advertised("localhost", "127.0.0.1", "refuses connections", false)
                .evaluate();

        assertThat(finding.status()).isEqualTo(Status.FAILED);
        assertThat(finding.detail()).contains("localhost:9092", "every client would connect to itself");
        assertThat(finding.remedy()).contains("advertised.listeners", "PLAINTEXT://kafka.example:9092");
    }

    @Test
    void advertisedLocalhostOnTheSameMachineIsAWarning() throws Exception {
        assertThat(advertised("localhost", "127.0.0.1", null, true).evaluate().status())
                .isEqualTo(Status.WARNING);
    }

    @Test
    void advertisedLocalhostIsFineForLocalhost() throws Exception {
        var near = new AdvertisedAddress(
                new WireProbe.AdvertisedBroker(1, new Address("localhost", 9092)),
                new Address("127.0.0.1", 9092),
                false,
                List.of(InetAddress.getByName("127.0.0.1")),
                null,
                true,
                1);

        assertThat(near.evaluate().status()).isEqualTo(Status.OK);
        assertThat(near.evaluate().detail()).contains("this machine only");
    }

    @Test
    void unusableAdvertisedAddressesFail() throws Exception {
        assertThat(advertised("0.0.0.0", "0.0.0.0", null, true).evaluate().detail())
                .contains("which is not valid");
        assertThat(advertised("kafka-1", null, null, false).evaluate().detail()).contains("cannot resolve that name");
        assertThat(advertised("10.0.0.9", "10.0.0.9", null, false).evaluate().detail())
                .contains("another cluster");
        assertThat(advertised("10.0.0.9", "10.0.0.9", "does not answer", false)
                        .evaluate()
                        .detail())
                .contains("10.0.0.9:9092, but that address does not answer");
        assertThat(advertised("10.0.0.9", "10.0.0.9", null, true).evaluate().status())
                .isEqualTo(Status.OK);
    }

    @Test
    void clockDifferenceIsAWarningOrAFailure() {
        assertThat(new ClockDifference(10_000, 10_020, 10_500).evaluate().status())
                .isEqualTo(Status.OK);
        assertThat(new ClockDifference(10_000, 10_020, 15_000).evaluate().detail())
                .contains("4.980 s ahead of this machine's");
        assertThat(new ClockDifference(10_000, 10_020, 15_000).evaluate().status())
                .isEqualTo(Status.WARNING);
        assertThat(new ClockDifference(8_000_000, 8_000_020, 4_000_000)
                        .evaluate()
                        .status())
                .as("an hour behind: the timestamps are in the future for the broker")
                .isEqualTo(Status.FAILED);
        assertThat(new ClockDifference(10_000, 10_020, 10_010).evaluate().status())
                .isEqualTo(Status.OK);
    }

    @Test
    void brokerWithoutACommonVersionFails() {
        var tooOld = Map.of(
                0, new WireProbe.Range(0, 2),
                1, new WireProbe.Range(0, 3),
                2, new WireProbe.Range(0, 1),
                3, new WireProbe.Range(0, 2),
                10, new WireProbe.Range(0, 0));

        Finding finding = Versions.evaluate(tooOld);

        assertThat(finding.status()).isEqualTo(Status.FAILED);
        assertThat(finding.detail())
                .contains("Produce 0–2", "Fetch 0–3", "InitProducerId")
                .doesNotContain("Metadata");
    }

    private static AdvertisedAddress advertised(
            String host, @Nullable String resolved, @Nullable String problem, boolean isSame)
            throws UnknownHostException {
        List<InetAddress> addresses = resolved == null ? List.of() : List.of(InetAddress.getByName(resolved));
        return new AdvertisedAddress(
                new WireProbe.AdvertisedBroker(1, new Address(host, 9092)), ASKED, true, addresses, problem, isSame, 1);
    }
}
