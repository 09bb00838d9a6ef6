package io.splashdam.tests.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.record.RowBlock;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Attacks the console as the user eve, and Connect's port without a permission. {@code -Dhostile.only=REGEX} selects attacks. */
final class HostileHttp {
    private static final String CONTROL = "\u0001".repeat(17_000);
    private static final List<String> FIELDS = List.of(
            "where",
            "fromMs",
            "partitions",
            "columns",
            "limit",
            "cursor",
            "after",
            "positions",
            "partition",
            "offset",
            "key",
            "value",
            "headers",
            "text",
            "format",
            "keyFormat",
            "valueFormat",
            "name",
            "settings",
            "to",
            "timeMs",
            "topic",
            "moves",
            "from",
            "topicId",
            "group",
            "ends",
            "letter",
            "replicas",
            "drain",
            "step",
            "at",
            "sort",
            "skip",
            "filter");
    private static final List<String> VALUES = List.of(
            "0",
            "1",
            "2",
            "-1",
            "2147483647",
            "9223372036854775807",
            "-9223372036854775808",
            "1e999",
            "null",
            "true",
            "\"\"",
            "\"eve\"",
            "\"time\"",
            "\"earliest\"",
            "\"hex\"",
            "\"json\"",
            "\"long\"",
            "\"value.a[1] > 1e99\"",
            "\"\\u0000\\ud800\"",
            "\"" + "(".repeat(20_000) + "\"",
            "\"" + "not ".repeat(20_000) + "\"");

    private final HostileHttpIT.Run run;
    private final RawHttp console;
    private final RawHttp connect;

    HostileHttp(HostileHttpIT.Run run, RawHttp console, RawHttp connect) {
        this.run = run;
        this.console = console;
        this.connect = connect;
    }

    /** Writes small batches that are large when they are decoded or shown. */
    void writeRecords(Map<String, Object> client) throws Exception {
        try (var producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
            byte[] control = CONTROL.repeat(16).getBytes(UTF_8);
            var escaped = new ProducerRecord<>("eve", control, control);
            IntStream.range(0, 100).forEach(any -> escaped.headers().add(CONTROL, CONTROL.getBytes(UTF_8)));
            producer.send(escaped).get();
            producer.send(new ProducerRecord<>("eve", blockWithEmptyHeaders())).get();
            producer.send(new ProducerRecord<>("eve", "[".repeat(9_000_000).getBytes(UTF_8)))
                    .get();
            var letter = new ProducerRecord<byte[], byte[]>("eve", 0, Long.MAX_VALUE / 2, null, null);
            for (String name : List.of("topic", "partition", "offset", "exception.message", "exception.class.name")) {
                letter.headers().add("__connect.errors." + name, control);
            }
            producer.send(letter).get();
        }
    }

    private static byte[] blockWithEmptyHeaders() {
        int headers = 4_000_000;
        ByteBuffer block = ByteBuffer.allocate(100 + 2 * headers)
                .put(RowBlock.Kind.ROWS.prefix())
                .put(new byte[3]);
        for (int rest = 2 * headers; rest > 0; rest >>= 7) {
            block.put((byte) (rest > 127 ? rest | 128 : rest));
        }
        return Arrays.copyOf(block.array(), block.position() + 2 * headers);
    }

    void attackConsole() throws Exception {
        String message = "GET /api/topics/eve/message?keyFormat=text&valueFormat=text&offset=";
        run.attack("console: unread responses", () -> flood(console, 30, console.request(message + 0, "")));
        run.attack("console: blocks", () -> flood(console, 8, console.request(message + 1, "")));
        run.attack(
                "console: searches",
                () -> flood(
                        console, 40, console.request("POST /api/topics/eve/search", "{\"where\": \"value.a = 1\"}")));
        run.attack("console: dead letters", () -> flood(console, 40, console.request("GET /api/errors", "")));
        String columns = "{\"columns\": [" + "\"a\",".repeat(500_000) + "\"a\"]}";
        run.attack(
                "console: many values",
                () -> flood(console, 40, console.request("POST /api/topics/eve/search", columns)));
        attackPort("console", console, "POST /api/topics/eve/produce");
    }

    void attackConnect() throws Exception {
        String tasks = "POST /connectors/any/tasks";
        run.attack("connect: huge bodies", () -> flood(connect, 4, connect.request(tasks, " ".repeat(60 << 20))));
        run.attack(
                "connect: many values",
                () -> flood(connect, 60, connect.request(tasks, "[" + "{},".repeat(340_000) + "{}]")));
        attackPort("connect", connect, tasks);
    }

    private void attackPort(String name, RawHttp port, String post) throws Exception {
        run.attack(name + ": idle connections", () -> flood(port, 300, new byte[0]));
        byte[] upload = port.request(post, " ".repeat(1_000_000));
        run.attack(name + ": stalled uploads", () -> flood(port, 250, Arrays.copyOf(upload, 70_000)));
        run.attack(name + ": large stalled uploads", () -> flood(port, 130, Arrays.copyOf(upload, upload.length - 1)));
        RawHttp guesser = new RawHttp(port.port(), port.from(), "").as("alice", "wrong");
        run.attack(
                name + ": wrong passwords",
                () -> flood(
                        port,
                        60,
                        guesser.request("GET /" + (name.equals("console") ? "api/topics" : "connectors"), "")));
    }

    /** Sends bytes on many connections, and reads nothing while the bystander takes its steps. */
    private void flood(RawHttp port, int connections, byte[] bytes) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                sockets.add(port.connect());
                try {
                    sockets.get(i).getOutputStream().write(bytes);
                } catch (IOException closed) {
                    // The port may close any connection of an attacker.
                }
            }
            run.awaitSteps(2);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Sends plausible and damaged requests to all routes. None may fail with status 500. */
    void sendRandomRequests(long seed, int count) throws Exception {
        var random = new Random(seed);
        List<String> routes = new ArrayList<>(List.of(
                "POST /connectors/{}/tasks",
                "PUT /connectors/{}/fence",
                "GET /connectors/{}",
                "DELETE /connectors",
                "GET /health",
                "GET /applications/{}/{}"));
        Pattern.compile("(GET|POST) /api/[^\"]*")
                .matcher(console.expect(200, "GET /api/", ""))
                .results()
                .forEach(each -> routes.add(each.group()));
        run.attack("random requests with -Dseed=" + seed, () -> {
            for (int i = 0; i < count; i++) {
                String route = any(routes, random);
                String name = any(List.of("eve", "eve", "eve", "eve", "%00", "%C3", "..", "e".repeat(3_000)), random);
                String target = route.replaceAll("\\{\\w*}", name) + "?offset=" + random.nextInt(5) + "&"
                        + any(FIELDS, random) + "="
                        + URLEncoder.encode(
                                any(VALUES.subList(0, VALUES.size() - 2), random)
                                        .replace("\"", ""),
                                UTF_8);
                String body = route.startsWith("GET") ? "" : object(random, 0);
                send(route.contains(" /connectors") ? connect : console, target, body, random);
            }
        });
    }

    private static void send(RawHttp port, String target, String body, Random random) throws IOException {
        if (random.nextInt(10) == 0) {
            byte[] damaged = port.request(target, body);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try (Socket socket = port.connect()) {
                socket.getOutputStream().write(damaged, 0, damaged.length - random.nextInt(2));
            } catch (SocketException reset) {
                // The port has refused the beginning.
            }
            return;
        }
        try {
            RawHttp.Response response = port.send(target, body);
            assertThat(response.status())
                    .as(target + " " + body + " " + response.body())
                    .isNotEqualTo(500);
        } catch (SocketException reset) {
            // The port has refused the request without reading all of it.
        }
    }

    private static String object(Random random, int depth) {
        return IntStream.range(0, random.nextInt(3))
                .mapToObj(any -> "\"" + any(FIELDS, random) + "\": " + value(random, depth + 1))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String value(Random random, int depth) {
        return switch (random.nextInt(depth < 3 ? 7 : 1)) {
            case 1 -> object(random, depth);
            case 2 -> "[" + value(random, depth + 1) + "]";
            case 3 -> "[{\"partition\": 0, \"offset\": " + any(VALUES, random) + "}]";
            case 4 -> "{\"text\": " + any(VALUES, random) + "}";
            default -> any(VALUES, random);
        };
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
