package io.splashdam.shell;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends ApiVersions (version 0) and Metadata (version 2) requests over a plain socket. A client library could not be
 * used here: it would hide what the other side responds if it is no broker, and it would connect to the advertised
 * addresses, which have to be checked first.
 *
 * <pre>
 *   length (4) api key (2) version (2) correlation id (4) client id (2 + n) body        ─►
 *   ◄─ length (4) correlation id (4) body
 * </pre>
 *
 * <p>Owned by one thread.
 */
public final class WireProbe implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 1024 * 1024;
    private static final byte[] CLIENT_ID = "splashdam-doctor".getBytes(StandardCharsets.UTF_8);
    private static final short METADATA = 3;
    private static final short METADATA_VERSION = 2;
    private static final short API_VERSIONS = 18;

    private final Socket socket;
    private final DataInputStream in;
    private int correlationId;

    private WireProbe(Socket socket) throws IOException {
        this.socket = socket;
        in = new DataInputStream(socket.getInputStream());
    }

    /** The lowest and highest supported version of an API. */
    public record Range(int min, int max) {}

    /** A broker with its advertised address. */
    public record AdvertisedBroker(int id, Address address) {}

    /** A cluster with its brokers. */
    public record Cluster(String id, List<AdvertisedBroker> brokers) {}

    /** Thrown when the response is not that of a Kafka broker. */
    public static class NotKafka extends IOException {
        private static final long serialVersionUID = 1L;

        private final String remedy;

        NotKafka(String what, String remedy) {
            super(what);
            this.remedy = remedy;
        }

        public String remedy() {
            return remedy;
        }
    }

    /** Connects to an address. The timeout also applies to each response. */
    public static WireProbe connect(InetAddress host, int port, int timeoutMs) throws IOException {
        var socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMs);
            socket.connect(new InetSocketAddress(host, port), timeoutMs);
            return new WireProbe(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** Requests the supported versions by API key. */
    public TreeMap<Integer, Range> apiVersions() throws IOException {
        ByteBuffer response = sendRequest(API_VERSIONS, (short) 0, new byte[0]);
        try {
            response.getShort();
            var ranges = new TreeMap<Integer, Range>();
            for (int left = response.getInt(); left > 0; left--) {
                ranges.put((int) response.getShort(), new Range(response.getShort(), response.getShort()));
            }
            return ranges;
        } catch (BufferUnderflowException e) {
            throw new NotKafka("sends a response that is not a list of versions", "is this the port of a broker?");
        }
    }

    /** Requests the cluster's id and brokers. */
    public Cluster metadata() throws IOException {
        byte[] noTopics = new byte[Integer.BYTES];
        ByteBuffer response;
        try {
            response = sendRequest(METADATA, METADATA_VERSION, noTopics);
        } catch (NoResponse e) {
            throw e;
        } catch (NotKafka e) {
            throw new NotKafka(
                    "responds to ApiVersions, but not to Metadata: it " + e.getMessage(),
                    "it may require authentication: set security.protocol=SASL_PLAINTEXT and sasl.* with"
                            + " --command-config");
        }
        try {
            var brokers = new ArrayList<AdvertisedBroker>();
            for (int left = response.getInt(); left > 0; left--) {
                int id = response.getInt();
                brokers.add(new AdvertisedBroker(id, new Address(String.valueOf(string(response)), response.getInt())));
                // Skip the rack.
                string(response);
            }
            return new Cluster(String.valueOf(string(response)), brokers);
        } catch (BufferUnderflowException e) {
            throw new NotKafka("sends a response that is not a list of brokers", "is this the port of a broker?");
        }
    }

    private static @Nullable String string(ByteBuffer in) {
        int length = in.getShort();
        if (length < 0) {
            return null;
        }
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns whether the port speaks HTTP. To be called if it did not respond to a Kafka request. */
    public static boolean speaksHttp(InetAddress host, int port, int timeoutMs) {
        try (var probe = connect(host, port, timeoutMs)) {
            probe.socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return new String(probe.in.readNBytes(4), StandardCharsets.US_ASCII).equals("HTTP");
        } catch (IOException e) {
            return false;
        }
    }

    /** Thrown when no response arrived in time. */
    public static final class NoResponse extends NotKafka {
        private static final long serialVersionUID = 1L;

        NoResponse(int timeoutMs) {
            super(
                    "accepts connections, but does not respond within " + timeoutMs + " ms",
                    "is it a running broker? overloaded brokers and load balancers without a backend also behave like"
                            + " this");
        }
    }

    private ByteBuffer sendRequest(short apiKey, short version, byte[] body) throws IOException {
        int bytes = 2 + 2 + 4 + 2 + CLIENT_ID.length + body.length;
        ByteBuffer request = ByteBuffer.allocate(4 + bytes);
        request.putInt(bytes).putShort(apiKey).putShort(version).putInt(++correlationId);
        request.putShort((short) CLIENT_ID.length).put(CLIENT_ID).put(body);
        try {
            socket.getOutputStream().write(request.array());
            return readResponse();
        } catch (SocketTimeoutException e) {
            throw new NoResponse(socket.getSoTimeout());
        } catch (NotKafka e) {
            throw e;
        } catch (IOException e) {
            throw new NotKafka(
                    "accepts connections, but closes them after a request",
                    "is it a broker? if the listener requires TLS, set security.protocol=SSL with --command-config");
        }
    }

    private ByteBuffer readResponse() throws IOException {
        int length = in.readInt();
        if (length < 4 || length > MAX_RESPONSE_BYTES) {
            throw unknownProtocol(length);
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        ByteBuffer response = ByteBuffer.wrap(bytes);
        if (response.getInt() != correlationId) {
            throw new NotKafka("sends a response that does not match the request", "is this the port of a broker?");
        }
        return response;
    }

    /**
     * Returns an exception that names the protocol of the port, as far as the first four bytes of the response identify
     * it.
     */
    private NotKafka unknownProtocol(int firstBytes) throws IOException {
        int kind = firstBytes >>> 24;
        if (kind == 0x15 || kind == 0x16) {
            return new NotKafka("speaks TLS", "set security.protocol=SSL with --command-config or a profile");
        }
        byte[] first = ByteBuffer.allocate(4).putInt(firstBytes).array();
        String text = new String(first, StandardCharsets.US_ASCII);
        if (text.equals("HTTP")) {
            return http();
        }
        if (text.chars().allMatch(c -> c >= ' ' && c < 127)) {
            return new NotKafka("answers with text: \"" + text + restOfLine() + "\"", "is this the port of a broker?");
        }
        return new NotKafka("does not speak Kafka's protocol", "is this the port of a broker?");
    }

    public static NotKafka http() {
        return new NotKafka("speaks HTTP, not Kafka's protocol", "use the port of a Kafka listener, usually 9092");
    }

    private String restOfLine() throws IOException {
        var rest = new StringBuilder();
        try {
            for (int c = in.read(); c >= ' ' && c < 127 && rest.length() < 60; c = in.read()) {
                rest.append((char) c);
            }
        } catch (EOFException | SocketTimeoutException e) {
            return rest.toString();
        }
        return rest.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
