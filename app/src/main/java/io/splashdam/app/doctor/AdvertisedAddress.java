package io.splashdam.app.doctor;

import io.splashdam.app.doctor.Finding.Check;
import io.splashdam.shell.Address;
import io.splashdam.shell.WireProbe;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The address that a broker advertises to clients, and whether this machine can connect to it. A wrong address is the
 * most common reason why clients can connect at first, but then time out. Immutable.
 *
 * @param broker     the broker and its advertised address
 * @param contacted    the address at which the broker returned it
 * @param isContactedRemotely whether {@code contacted} is not a loopback address
 * @param resolved   the IP addresses of the advertised host name; empty if it cannot be resolved
 * @param problem    why the connection to the advertised address failed, or null
 * @param isSame     whether the broker at that address belongs to the same cluster
 * @param ms         time to connect
 */
record AdvertisedAddress(
        WireProbe.AdvertisedBroker broker,
        Address contacted,
        boolean isContactedRemotely,
        List<InetAddress> resolved,
        @Nullable String problem,
        boolean isSame,
        long ms) {

    /** Returns the result of this check. */
    Finding evaluate() {
        String where = "broker " + broker.id() + " advertises the address " + broker.address();
        String remedy =
                "set advertised.listeners on the broker to an address that clients can reach, such as PLAINTEXT://"
                        + contacted;
        String host = broker.address().host();
        if (host.isEmpty()
                || broker.address().port() < 1
                || resolved.stream().anyMatch(InetAddress::isAnyLocalAddress)) {
            return failed(where + ", which is not valid", remedy);
        }
        if (resolved.isEmpty()) {
            return failed(
                    where + ", but this machine cannot resolve that name",
                    remedy + ", or add the name to DNS or /etc/hosts");
        }
        boolean isLoopback = resolved.stream().allMatch(InetAddress::isLoopbackAddress);
        if (isLoopback && isContactedRemotely) {
            String self = where + ", so every client would connect to itself";
            return problem == null && isSame
                    ? Finding.warning(Check.ADVERTISED, self + " (which works on this machine)", remedy)
                    : failed(self, remedy);
        }
        if (problem != null) {
            return failed(where + ", but that address " + problem, remedy + "; or allow connections to that address");
        }
        if (!isSame) {
            return failed(where + ", but that address belongs to another cluster", remedy);
        }
        return Finding.ok(
                Check.ADVERTISED,
                "broker " + broker.id() + " at " + broker.address() + (isLoopback ? ", this machine only" : "") + " ("
                        + ms + " ms)");
    }

    private static Finding failed(String detail, String remedy) {
        return Finding.failed(Check.ADVERTISED, detail, remedy);
    }
}
