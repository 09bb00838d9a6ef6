package io.splashdam.server.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.splashdam.server.wire.collection.ImplicitLinkedHashMultiCollection;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.Readable;
import org.junit.jupiter.api.Test;

/** Checks the relocated copy of Kafka's classes in the jar, which contains only what the messages need. */
class PackagedJarIT {
    @Test
    void nothingRefersToTheClientsOfTheApplication() throws Exception {
        Path path = Path.of(KafkaApi.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (JarFile jar = new JarFile(path.toFile())) {
            assertThat(jar.size()).isGreaterThan(1_000);
            for (JarEntry entry : Collections.list(jar.entries())) {
                String content = new String(jar.getInputStream(entry).readAllBytes(), ISO_8859_1);
                assertThat(entry.getName().endsWith(".class") && content.contains("org/apache/kafka/"))
                        .as(entry.getName())
                        .isFalse();
            }
        }
    }

    @Test
    void allMessagesCanBeDecoded() throws Exception {
        for (ApiMessageType api : ApiMessageType.values()) {
            for (short v = api.lowestSupportedVersion(); v <= api.highestSupportedVersion(true); v++) {
                for (ApiMessage original : new ApiMessage[] {api.newRequest(), api.newResponse()}) {
                    var bytes = Unpooled.wrappedBuffer(
                            MessageUtil.toByteBufferAccessor(original, v).buffer());
                    relocated(original.getClass())
                            .getConstructor(relocated(Readable.class), short.class)
                            .newInstance(new ByteBufReadable(bytes), v);
                    assertThat(bytes.readableBytes()).isZero();
                }
            }
        }
    }

    @Test
    void allErrorsCanBeLoaded() throws Exception {
        assertThat(relocated(Errors.class).getEnumConstants()).hasSameSizeAs(Errors.values());
    }

    @Test
    void messagesUseOurCollections() throws Exception {
        assertThat(relocated(CreatableTopicCollection.class).getSuperclass())
                .isEqualTo(ImplicitLinkedHashMultiCollection.class);
    }

    private static Class<?> relocated(Class<?> original) throws ClassNotFoundException {
        return Class.forName(original.getName().replace("org.apache.kafka", "io.splashdam.shaded.kafka"));
    }
}
