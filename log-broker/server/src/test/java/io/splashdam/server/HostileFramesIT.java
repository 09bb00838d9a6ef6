package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.server.wire.SupportedApis;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Sends invalid frames. Each must receive a response or lead to a closed connection, without effects on other clients.
 */
@Timeout(120)
class HostileFramesIT {
    private static final int FRAMES = Soak.size(10_000, 300);
    private static final List<Short> KEYS = SupportedApis.SINGLE_NODE.keys();

    private Splashdam splashdam;
    private String bootstrap;

    private final Logger net = (Logger) LoggerFactory.getLogger("io.splashdam.server.net");

    @BeforeEach
    void open() {
        // The broker correctly logs each connection that it closes, but this test closes too many.
        net.setLevel(Level.OFF);
        splashdam = Splashdam.inMemory();
        bootstrap = splashdam.listen(0);
        splashdam.client().createTopicIfAbsent("t", 1, Map.of());
    }

    @AfterEach
    void close() {
        splashdam.close();
        net.setLevel(null);
    }

    @Test
    void unsupportedApiVersionsIsAnsweredInVersion0() {
        try (RawClient client = new RawClient(bootstrap)) {
            client.sendFrame(ByteBuffer.allocate(10)
                    .putShort((short) 18)
                    .putShort((short) 99)
                    .putInt(0)
                    .putShort((short) -1)
                    .array());
            ApiVersionsResponseData answer = client.receive(ApiVersionsResponseData.class, 0);
            assertThat(answer.errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
            assertThat(answer.apiKeys().find((short) 18).maxVersion()).isEqualTo((short) 5);
            assertThat(answer.apiKeys().find((short) 0).minVersion()).isZero();
        }
    }

    @Test
    void unknownKeysAndVersionsCloseTheConnection() {
        for (short[] keyAndVersion : new short[][] {{3, 99}, {4, 0}, {24, 0}, {999, 0}, {-1, 0}, {1, 3}}) {
            try (RawClient client = new RawClient(bootstrap)) {
                client.sendFrame(ByteBuffer.allocate(10)
                        .putShort(keyAndVersion[0])
                        .putShort(keyAndVersion[1])
                        .putInt(0)
                        .putShort((short) -1)
                        .array());
                assertThat(client.isClosedByBroker()).isTrue();
            }
        }
    }

    /**
     * Uses a random seed. To repeat it: {@code mvn -pl log-broker/server -am verify -Dtest=HostileFramesIT -Dseed=N}.
     */
    @Test
    @Tag("scaled")
    void randomFramesDoNotAffectOtherClients() {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed + ", again with: mvn -pl log-broker/server -am verify -Dtest=HostileFramesIT"
                + " -Dseed=" + seed);
        Random random = new Random(seed);
        try (RawClient other = new RawClient(bootstrap)) {
            for (int i = 0; i < FRAMES; i++) {
                try (RawClient hostile = new RawClient(bootstrap)) {
                    hostile.sendFrame(randomFrame(random));
                }
                if (i % 50 == 0) {
                    assertServes(other);
                }
            }
            assertServes(other);
        }
    }

    private static void assertServes(RawClient client) {
        MetadataResponseData answer =
                client.ask(new MetadataRequestData().setTopics(null), 9, MetadataResponseData.class);
        assertThat(answer.topics().find("t").errorCode()).isZero();
        client.ask(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class);
    }

    /** Returns a frame with a valid header and random content, or a valid request with some changed bytes. */
    private static byte[] randomFrame(Random random) {
        short key = KEYS.get(random.nextInt(KEYS.size()));
        ApiMessageType type = ApiMessageType.fromApiKey(key);
        short version = (short) (type.lowestSupportedVersion()
                + random.nextInt(type.highestSupportedVersion(false) - type.lowestSupportedVersion() + 1));
        byte[] body = new byte[random.nextInt(300)];
        random.nextBytes(body);
        if (random.nextBoolean()) {
            for (int i = 0; i < body.length; i++) {
                body[i] = random.nextInt(4) > 0 ? 0 : (byte) random.nextInt(20);
            }
        }
        return ByteBuffer.allocate(10 + body.length)
                .putShort(key)
                .putShort(version)
                .putInt(1)
                .putShort((short) -1)
                .put(body)
                .array();
    }
}
