package io.splashdam.app.doctor;

import io.splashdam.app.doctor.Finding.Check;
import io.splashdam.shell.Address;
import io.splashdam.shell.WireProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Connects to brokers step by step with plain sockets, and records what works and what does not. Used by the command's
 * thread only.
 */
final class ConnectionCheck {
    private final int timeoutMs;
    private final boolean isPlain;
    private final boolean isAnonymous;
    private final List<Finding> findings;

    /**
     * Creates an instance that adds its results to {@code findings}.
     *
     * @param timeoutMs   timeout of each step
     * @param isPlain     false if the listener uses TLS; then only the TCP connection is tested
     * @param isAnonymous false if the listener requires authentication; then only ApiVersions can be requested
     * @param findings    receives the results
     */
    ConnectionCheck(int timeoutMs, boolean isPlain, boolean isAnonymous, List<Finding> findings) {
        this.timeoutMs = timeoutMs;
        this.isPlain = isPlain;
        this.isAnonymous = isAnonymous;
        this.findings = findings;
    }

    /** What a broker returned. Versions and cluster are null if they were not requested. */
    record BrokerResponse(
            Address contacted,
            boolean isRemote,
            @Nullable Map<Integer, WireProbe.Range> versions,
            WireProbe.@Nullable Cluster cluster) {}

    /**
     * Resolves the host name, connects, and requests versions and metadata. Returns null if a step failed; the findings
     * then contain the reason.
     */
    @Nullable
    BrokerResponse probe(Address address) {
        List<InetAddress> resolved = resolve(address.host());
        if (resolved.isEmpty()) {
            findings.add(Finding.failed(
                    Check.NAME,
                    "cannot resolve the host name " + address.host(),
                    "check its spelling, /etc/hosts and DNS; `getent hosts " + address.host()
                            + "` shows the addresses that are known"));
            return null;
        }
        findings.add(Finding.ok(Check.NAME, address.host() + " is " + names(resolved)));
        String problem = "";
        for (InetAddress candidate : resolved) {
            long startNs = System.nanoTime();
            try (var probe = WireProbe.connect(candidate, address.port(), timeoutMs)) {
                String at = candidate.getHostAddress() + " port " + address.port();
                findings.add(Finding.ok(Check.CONNECT, at + " accepts connections (" + msSince(startNs) + " ms)"));
                return requestMetadata(address, candidate, probe);
            } catch (IOException e) {
                problem = reason(e);
            }
        }
        findings.add(Finding.failed(
                Check.CONNECT,
                address + " " + problem,
                "is the broker running and listening on this address and port? does a firewall or a"
                        + " container's port mapping block the connection?"));
        return null;
    }

    private @Nullable BrokerResponse requestMetadata(Address address, InetAddress candidate, WireProbe probe) {
        boolean isRemote = !candidate.isLoopbackAddress();
        if (!isPlain) {
            return new BrokerResponse(address, isRemote, null, null);
        }
        try {
            long startNs = System.nanoTime();
            Map<Integer, WireProbe.Range> versions = probe.apiVersions();
            WireProbe.Cluster cluster = isAnonymous ? probe.metadata() : null;
            findings.add(Finding.ok(
                    Check.PROTOCOL,
                    address + " speaks Kafka's protocol"
                            + (cluster == null
                                    ? ""
                                    : ", cluster " + cluster.id() + ", brokers: "
                                            + cluster.brokers().size())
                            + " (" + msSince(startNs) + " ms)"));
            return new BrokerResponse(address, isRemote, versions, cluster);
        } catch (WireProbe.NoResponse e) {
            var known = WireProbe.speaksHttp(candidate, address.port(), timeoutMs) ? WireProbe.http() : e;
            findings.add(Finding.failed(Check.PROTOCOL, address + " " + known.getMessage(), known.remedy()));
        } catch (WireProbe.NotKafka e) {
            findings.add(Finding.failed(Check.PROTOCOL, address + " " + e.getMessage(), e.remedy()));
        } catch (IOException e) {
            findings.add(Finding.failed(Check.PROTOCOL, address + " " + reason(e), "is this the port of a broker?"));
        }
        return null;
    }

    /** Connects to the advertised address of each broker of the cluster. Returns whether all could be reached. */
    boolean checkAdvertisedAddresses(BrokerResponse brokerResponse, WireProbe.Cluster cluster) {
        boolean isAllReached = true;
        for (WireProbe.AdvertisedBroker broker : cluster.brokers()) {
            Finding finding = visit(broker, brokerResponse, cluster).evaluate();
            findings.add(finding);
            isAllReached &= !finding.isFailed();
        }
        return isAllReached;
    }

    private AdvertisedAddress visit(
            WireProbe.AdvertisedBroker broker, BrokerResponse brokerResponse, WireProbe.Cluster cluster) {
        List<InetAddress> resolved = resolve(broker.address().host());
        String problem = null;
        boolean isSame = !isPlain || !isAnonymous;
        long startNs = System.nanoTime();
        long ms = 0;
        if (!resolved.isEmpty() && broker.address().port() > 0) {
            try (var probe = WireProbe.connect(resolved.get(0), broker.address().port(), timeoutMs)) {
                ms = msSince(startNs);
                isSame |= isPlain && isAnonymous && probe.metadata().id().equals(cluster.id());
            } catch (IOException e) {
                problem = reason(e);
            }
        }
        return new AdvertisedAddress(
                broker, brokerResponse.contacted(), brokerResponse.isRemote(), resolved, problem, isSame, ms);
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return host.isEmpty() ? List.of() : List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private static String names(List<InetAddress> resolved) {
        return resolved.stream().map(InetAddress::getHostAddress).distinct().collect(Collectors.joining(", "));
    }

    private static String reason(IOException e) {
        if (e instanceof WireProbe.NotKafka) {
            return String.valueOf(e.getMessage());
        }
        if (e instanceof java.net.SocketTimeoutException) {
            return "does not answer";
        }
        if (e instanceof java.net.ConnectException
                && String.valueOf(e.getMessage()).contains("refused")) {
            return "refuses connections: nothing listens on this port";
        }
        return "cannot be reached (" + e.getMessage() + ")";
    }

    private static long msSince(long startNs) {
        return (System.nanoTime() - startNs) / 1_000_000;
    }
}
