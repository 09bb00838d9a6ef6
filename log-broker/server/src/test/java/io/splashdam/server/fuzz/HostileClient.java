package io.splashdam.server.fuzz;

import io.splashdam.broker.process.Soak;
import io.splashdam.server.RawClient;
import io.splashdam.server.fuzz.HostileFrames.Style;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Attacks one port of a {@link HostileRun} with valid requests. {@code -Dhostile.only=REGEX} selects attacks by name. */
public final class HostileClient {
    static final String CONVERTING_TOPIC = "eve-uncompressed";

    private final HostileRun run;
    private final String address;
    private final Uuid topicId;
    private final Pattern selected;

    /** Creates a client that runs the attacks whose names contain a match of {@code regex}. */
    public HostileClient(HostileRun run, String address, String regex) {
        this.run = run;
        this.address = address;
        topicId = run.topicId();
        selected = Pattern.compile(System.getProperty("hostile.only", regex));
    }

    /** Sends each API's largest requests: in the newest version as eve, and in the oldest one without any ACL. */
    public void sendLargestRequests() throws Exception {
        try (RawClient eve = new RawClient(address).as("eve")) {
            for (var offered : eve.ask(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class)
                    .apiKeys()) {
                ApiMessageType api = ApiMessageType.fromApiKey(offered.apiKey());
                sendLargest("eve", api, offered.maxVersion());
                sendLargest("nobody", api, Math.max(api.lowestSupportedVersion(), offered.minVersion()));
            }
        }
        // Only the clients of streams applications are offered these APIs, but any client can call them.
        if (address.equals(run.bootstrap())) {
            sendLargest("eve", ApiMessageType.GET_TELEMETRY_SUBSCRIPTIONS, 0);
            sendLargest("eve", ApiMessageType.PUSH_TELEMETRY, 0);
        }
    }

    private void sendLargest(String user, ApiMessageType api, int version) throws Exception {
        var frames = new HostileFrames(api, version, topicId);
        for (String array : frames.arrays()) {
            for (Style style : array.contains("tagged") ? List.of(Style.DISTINCT) : List.of(Style.values())) {
                String name = "%s v%d %s %s as %s".formatted(api.name, version, array, style, user);
                // There are about a thousand of these attacks. A run that selects none by name takes its share of them.
                if (!selected.pattern().isEmpty() || Math.floorMod(name.hashCode(), 100) < Soak.size(100)) {
                    attack(name, () -> ask(user, frames.largest(array, style)));
                }
            }
        }
    }

    /** Sends small requests that need much work or memory. */
    public void sendExpensiveRequests() throws Exception {
        for (String regex : List.of("(?i)\\x{1C80}", "(".repeat(5_000) + ")".repeat(5_000), "a?".repeat(1_700))) {
            var list = new ListTransactionsRequestData().setTransactionalIdPattern(regex);
            var join = new ConsumerGroupHeartbeatRequestData()
                    .setGroupId("eve-regex")
                    .setMemberId("member")
                    .setRebalanceTimeoutMs(1)
                    .setSubscribedTopicRegex(regex)
                    .setTopicPartitions(List.of());
            attack("pattern in a filter " + regex.substring(0, 8), () -> ask("nobody", frame(list, 2)));
            attack("pattern in a subscription " + regex.substring(0, 8), () -> ask("eve", frame(join, 1)));
        }
        attack(
                "decompression",
                () -> flood("eve", 16, 1, frame(produce(HostileFrames.TOPIC, zeros(15_000_000), 20_000), 9)));
        attack("conversion", () -> ask("eve", frame(produce(CONVERTING_TOPIC, zeros(1_000_000), 400), 9)));
        attack(
                "largest conversion",
                () -> flood("eve", 16, 1, frame(produce(CONVERTING_TOPIC, zeros(20_000_000), 1), 9)));
    }

    /** Opens many connections that keep memory or the processor busy, and never read. */
    public void floodBroker() throws Exception {
        var configs = new HostileFrames(ApiMessageType.DESCRIBE_CONFIGS, 4, topicId);
        var groups = new HostileFrames(ApiMessageType.DESCRIBE_GROUPS, 5, topicId);
        attack("unread responses", () -> flood("eve", 40, 100, configs.frame("/resources", Style.REPEATED, 100)));
        attack("busy coordinator", () -> flood("eve", 40, 100, groups.frame("/groups", Style.DISTINCT, 5_000)));
        attack("largest requests", () -> flood("nobody", 16, 4, groups.largest("/groups", Style.DISTINCT)));
        attack("largest responses", () -> flood("eve", 16, 1, configs.largest("/resources", Style.REPEATED)));
        var offsets = new HostileFrames(ApiMessageType.LIST_OFFSETS, 7, topicId);
        attack("search by time", () -> flood("eve", 16, 1, offsets.frame("/topics", Style.REPEATED, 1)));
        attack("waiting fetches", () -> flood("eve", 40, 100, waitingFetch(5_000)));
        attack("many waiting fetches", () -> flood("eve", 1_500, 128, waitingFetch(1)));
    }

    /** Runs the floods that any port must withstand. */
    public void floodPort() throws Exception {
        var topics = new HostileFrames(ApiMessageType.CREATE_TOPICS, 7, topicId);
        attack("announced large requests", () -> flood("nobody", 60, 1, announcement(2 << 20)));
        attack("announced requests", () -> flood("nobody", 2_600, 1, announcement(64 << 10)));
        attack("unfinished logins", () -> flood(null, 400, 1, announcement(16 << 10)));
        attack("unread refusals", () -> flood("nobody", 60, 100, topics.frame("/topics", Style.DISTINCT, 5_000)));
    }

    private void attack(String name, HostileRun.Attack attack) throws Exception {
        if (selected.matcher(name).find()) {
            run.attack(name, attack);
        }
    }

    private void ask(String user, byte[] frame) throws IOException {
        try (RawClient client = new RawClient(address).as(user)) {
            Socket socket = client.socket();
            socket.getOutputStream().write(frame);
            var in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(in.readInt());
        }
    }

    /** Sends a frame on each connection as often as the socket accepts it, for several steps of the bystander. */
    private void flood(String user, int connections, int repetitions, byte[] frame) throws IOException {
        ByteBuffer frames = ByteBuffer.allocateDirect(frame.length * repetitions);
        Collections.nCopies(repetitions, frame).forEach(frames::put);
        List<Sender> senders = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                senders.add(
                        new Sender(new RawClient(address), frames.duplicate().flip()));
                senders.get(i).logIn(user);
            }
            for (int round = 0; round < 8; round++) {
                senders.forEach(Sender::send);
                run.awaitSteps(2);
            }
        } finally {
            senders.forEach(sender -> sender.client().close());
        }
    }

    /** A connection whose failures are ignored, because the broker may close it. */
    private record Sender(RawClient client, ByteBuffer frames) {
        void logIn(String user) {
            try {
                // Otherwise the broker would finish the received requests during the next attack.
                client.socket().setSoLinger(true, 0);
                if (user != null) {
                    client.as(user);
                }
            } catch (IOException | UncheckedIOException refused) {
                frames.limit(0);
            }
        }

        void send() {
            try {
                SocketChannel channel = client.socket().getChannel();
                channel.configureBlocking(false);
                channel.write(frames);
            } catch (IOException closed) {
                frames.limit(0);
            }
        }
    }

    private static byte[] announcement(int bytes) {
        return ByteBuffer.allocate(8).putInt(bytes).array();
    }

    private static byte[] waitingFetch(int count) {
        List<FetchRequestData.FetchPartition> partitions = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            partitions.add(new FetchRequestData.FetchPartition().setPartition(1 + i));
        }
        var topic =
                new FetchRequestData.FetchTopic().setTopic(HostileFrames.TOPIC).setPartitions(partitions);
        return frame(
                new FetchRequestData()
                        .setMaxWaitMs(Integer.MAX_VALUE)
                        .setMinBytes(1)
                        .setTopics(List.of(topic)),
                12);
    }

    private static MemoryRecords zeros(int bytes) {
        return MemoryRecords.withRecords(
                Compression.zstd().build(), new SimpleRecord(System.currentTimeMillis(), new byte[bytes]));
    }

    static ProduceRequestData produce(String topic, MemoryRecords records, int repetitions) {
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(
                                Collections.nCopies(repetitions, new PartitionProduceData().setRecords(records))));
        return request;
    }

    private static byte[] frame(ApiMessage request, int version) {
        return HostileFrames.frame(
                ApiMessageType.fromApiKey(request.apiKey()), version, PlausibleMessages.bytes(request, (short)
                        version));
    }
}
