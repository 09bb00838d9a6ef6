package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.SslHandler;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.config.security.TlsConfig;
import io.splashdam.broker.process.Soak;
import io.splashdam.server.net.Buffers;
import io.splashdam.server.net.Leaks;
import io.splashdam.server.tls.CertificateAuthority;
import io.splashdam.server.tls.Identity;
import io.splashdam.server.tls.ReloadingTls;
import io.splashdam.server.tls.TlsContexts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses listeners with TLS through Kafka's Java client and the JDK's sockets. */
@Timeout(180)
class TlsIT {
    private static final String PREFIX = "listener.name.secure.ssl.keystore.";
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");

    private SecuredBroker secured;

    @BeforeEach
    void prepare(@TempDir Path directory) throws Exception {
        secured = new SecuredBroker(directory);
    }

    @AfterEach
    void close() {
        secured.close();
    }

    @AfterAll
    static void noBufferHasLeaked() {
        Leaks.assertNone();
    }

    @Test
    void recordsOfAllSizesPassWithEveryMechanism() throws Exception {
        secured.start("SASL_SSL");
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN", "OAUTHBEARER")) {
            SecuredRoundTrip.run(secured.client(mechanism));
        }
    }

    /** A list of cipher suites selects the JDK instead of BoringSSL. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.enabled.protocols=TLSv1.3",
                "ssl.enabled.protocols=TLSv1.2",
                "ssl.cipher.suites=TLS_AES_256_GCM_SHA384"
            })
    void clientNeedsATrustedCertificateThatARuleMaps(String setting) throws Exception {
        secured.start(
                "SSL",
                setting,
                "ssl.client.auth=required",
                "super.users=User:alice",
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "ssl.principal.mapping.rules=RULE:^CN=(.*),OU=People$/$1/L");
        SecuredRoundTrip.run(secured.client("SSL"));

        var impostor = CertificateAuthority.create("CN=Test CA", SecuredBroker.days(-1), SecuredBroker.days(1));
        assertThat(isServed(secured.issue("CN=Bob,OU=People"))).isTrue();
        assertThat(isServed(null)).isFalse();
        assertThat(isServed(secured.issue("CN=Bob,OU=Others"))).isFalse();
        assertThat(isServed(expired("CN=Bob,OU=People"))).isFalse();
        assertThat(isServed(
                        impostor.issue("CN=Bob,OU=People", List.of(), SecuredBroker.days(-1), SecuredBroker.days(1))))
                .isFalse();
    }

    @Test
    @EnabledOnOs(
            value = OS.LINUX,
            architectures = {"amd64", "aarch64"})
    void boringSslIsUsedWhereItIsShipped() throws Exception {
        TlsConfig config =
                secured.start("SSL").broker().config().authentication().tls("SECURE");
        assertThat(new ReloadingTls("SECURE", config, InstantSource.system())
                        .current()
                        .server())
                .isInstanceOf(OpenSslContext.class);
    }

    @Test
    void silentAndStalledHandshakesAreClosed() throws Exception {
        secured.start("SSL", "connection.login.timeout.ms=100");
        for (String hex : List.of("", "1603013000010000", "0000000a00120000000000000000")) {
            try (var socket = new Socket("127.0.0.1", secured.listener().port())) {
                socket.setSoTimeout(20_000);
                socket.getOutputStream().write(HexFormat.of().parseHex(hex));
                assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(20);
            }
        }
    }

    @Test
    void readerThatStallsInALargeResponseHoldsLittleMemory() throws Exception {
        secured.start("SSL");
        try (var producer =
                new KafkaProducer<>(secured.client("SSL"), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < 10; i++) {
                producer.send(new ProducerRecord<>("large", "x".repeat(900_000)))
                        .get();
            }
        }
        var fetch = new FetchRequestData();
        fetch.topics()
                .add(new FetchRequestData.FetchTopic()
                        .setTopic("large")
                        .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(10 << 20))));
        byte[] frame = RawClient.frame(
                new RequestHeaderData().setRequestApiKey((short) 1).setRequestApiVersion((short) 4), fetch, (short) 4);
        long before = Buffers.pool().pinnedDirectMemory();
        try (SSLSocket socket = connect(null)) {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(4 + frame.length)
                            .putInt(frame.length)
                            .put(frame)
                            .array());
            assertThat(new DataInputStream(socket.getInputStream()).readInt()).isGreaterThan(9_000_000);
            assertThat(isServed(null)).isTrue();
            assertThat(Buffers.pool().pinnedDirectMemory() - before).isLessThan(3 << 20);
        }
    }

    /** A further handshake of TLS 1.3 is a KeyUpdate, which the JDK answers. */
    @Test
    @Tag("soak")
    void keyUpdatesOfAClientThatDoesNotReadCloseItsConnection() throws Exception {
        secured.start(
                "SASL_SSL",
                "ssl.cipher.suites=TLS_AES_128_GCM_SHA256",
                "connection.login.timeout.ms=1h",
                "console.listener=127.0.0.1:0",
                "console.request.timeout.ms=1h");
        for (int port :
                List.of(secured.listener().port(), secured.broker().console().port())) {
            try (var socket = (SSLSocket) context(null).getSocketFactory().createSocket("127.0.0.1", port)) {
                socket.startHandshake();
                assertThatThrownBy(() -> {
                            for (int i = 0; i < 400_000; i++) {
                                socket.startHandshake();
                            }
                        })
                        .isInstanceOf(IOException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.enabled.protocols=TLSv1.3",
                "ssl.enabled.protocols=TLSv1.2",
                "ssl.cipher.suites=TLS_AES_256_GCM_SHA384"
            })
    void clientThatReconnectsWithItsSessionKeepsItsUser(String setting) throws Exception {
        secured.start(
                "SSL",
                setting,
                "ssl.client.auth=required",
                "authorizer.class.name=" + AuthorizerConfig.STANDARD,
                "super.users=User:CN=Bob");
        SSLContext context = context(secured.issue("CN=Bob"));
        byte[] describeLogDirs = HexFormat.of().parseHex("0000000e0023000100000000000000000000");
        for (int i = 0; i < 3; i++) {
            try (Socket socket = context.getSocketFactory()
                    .createSocket("127.0.0.1", secured.listener().port())) {
                socket.getOutputStream().write(describeLogDirs);
                assertThat(socket.getInputStream().read()).isZero();
            }
        }

        assertThat(secured.broker().audit().refusalCount()).isZero();
    }

    @Test
    void clientsForReplicationAndForTheQuorumVerifyTheHostName() throws Exception {
        TlsConfig config =
                secured.start("SSL").broker().config().authentication().tls("SECURE");
        TlsContexts tls = new ReloadingTls("SECURE", config, InstantSource.system()).current();
        List<Function<String, SslHandler>> clients = List.of(
                host -> tls.client().newHandler(ByteBufAllocator.DEFAULT, host, 1),
                host -> new SslHandler(tls.clientEngine(host, 1)));

        for (var client : clients) {
            assertThat(completesHandshake(client.apply("localhost"))).isTrue();
            assertThat(completesHandshake(client.apply("other.example"))).isFalse();
            assertThat(completesHandshake(client.apply("10.0.0.1"))).isFalse();
        }
    }

    private boolean completesHandshake(SslHandler client) throws InterruptedException {
        var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            var _ = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .handler(client)
                    .connect("127.0.0.1", secured.listener().port())
                    .sync();
            return client.handshakeFuture().await().isSuccess();
        } finally {
            assertThat(loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await(1, TimeUnit.MINUTES))
                    .isTrue();
        }
    }

    @Test
    void removedAuthorityIsNotTrustedAgainIfTheKeyStoreIsLost() throws Exception {
        var next = CertificateAuthority.create("CN=Next CA", SecuredBroker.days(-1), SecuredBroker.days(1));
        Path keys = secured.write("next.pem", secured.issue("CN=node").pem());
        Path trusted = secured.write("next-ca.pem", next.identity().certificatesPem());
        Map<String, String> stores = Map.of(
                PREFIX + "location",
                keys.toString(),
                "listener.name.secure.ssl.truststore.location",
                trusted.toString());
        secured.start("SSL", "ssl.client.auth=required");
        assertThat(secured.broker()
                        .brokers()
                        .replaceConfigs("1", stores, false)
                        .join()
                        .isDone())
                .isTrue();
        secured.close();
        Files.delete(keys);

        secured.start("SSL", "ssl.client.auth=required");

        assertThat(isServed(secured.issue("CN=Bob"))).isFalse();
        assertThat(isServed(next.issue("CN=Bob", List.of(), SecuredBroker.days(-1), SecuredBroker.days(1))))
                .isTrue();
    }

    @Test
    void certificateIsReloadedUnderLoad() throws Exception {
        reloadUnderLoad(5);
    }

    @Test
    @Tag("soak")
    void certificateIsReloadedManyTimesUnderLoad() throws Exception {
        reloadUnderLoad(Soak.size(100));
    }

    private void reloadUnderLoad(int times) throws Exception {
        secured.start("SSL", "ssl.reload.interval.ms=10");
        Map<String, Object> config = secured.client("SSL");
        config.put("retries", 0);
        List<Future<?>> sent = new ArrayList<>();
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < times; i++) {
                Identity next = secured.issue("CN=node");
                secured.write("node.pem", next.pem());
                do {
                    sent.add(producer.send(new ProducerRecord<>("load", "x".repeat(100_000))));
                } while (!presented().equals(next.certificate()));
                if (i % 20 == 0) {
                    // The producer's connection must survive the collection of its context.
                    System.gc();
                }
            }
        }
        assertThat(sent).allSatisfy(result -> assertThat(result).succeedsWithin(Duration.ZERO));
    }

    @Test
    void unusableFileLeavesTheOldCertificateInUse() throws Exception {
        TlsConfig config =
                secured.start("SSL").broker().config().authentication().tls("SECURE");
        var tls = new ReloadingTls("SECURE", config, InstantSource.system());
        TlsContexts before = tls.current();
        Identity valid = secured.issue("CN=node");
        Map<String, String> files = Map.of(
                "no certificate",
                "",
                "incomplete",
                valid.pem() + "-----BEGIN CERTIFICATE-----\nMII",
                "one private key",
                valid.certificatesPem(),
                "only valid from",
                expired("CN=node").pem(),
                "does not belong",
                new Identity(valid.key(), secured.issue("CN=node").chain()).pem(),
                "subject",
                secured.issue("CN=other").pem(),
                "lacks one of the hosts",
                secured.authority
                        .issue("CN=node", List.of("localhost"), SecuredBroker.days(-1), SecuredBroker.days(1))
                        .pem());
        for (var file : files.entrySet()) {
            secured.write("node.pem", file.getValue());
            tls.reload(() -> config);
            assertThat(tls.current()).isSameAs(before);
            assertThatThrownBy(() -> tls.check(config)).hasMessageContaining(file.getKey());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void keyStoreIsChangedAtRuntime(String type) throws Exception {
        X509Certificate initial =
                Identity.parse(Files.readString(secured.file("node.pem"))).certificate();
        secured.start("SSL");
        Identity next = secured.issue("CN=node");
        Path file = secured.file("next");
        try (OutputStream out = Files.newOutputStream(file)) {
            store(type, next).store(out, SecuredBroker.PASSWORD.toCharArray());
        }
        try (Admin admin = Admin.create(secured.client("SSL"))) {
            assertThatThrownBy(() -> alter(admin, type, file, "hunter2"))
                    .hasMessageContaining("cannot be used")
                    .hasMessageNotContaining("hunter2");
            assertThatThrownBy(() -> alter(admin, type, file, "${file:/etc/passwd:root}"))
                    .hasMessageContaining("config providers");
            assertThatThrownBy(() -> alter(admin, type, Path.of("/dev/zero"), "x"))
                    .hasMessageContaining("existing file");
            alter(admin, type, file, SecuredBroker.PASSWORD);
            await().until(() -> presented().equals(next.certificate()));
            ConfigEntry password = admin.describeConfigs(
                            List.of(BROKER), new DescribeConfigsOptions().includeSynonyms(true))
                    .all()
                    .get()
                    .get(BROKER)
                    .get(PREFIX + "password");
            assertThat(password.value()).isNull();
            assertThat(password.synonyms()).isNotEmpty().allMatch(synonym -> synonym.value() == null);
        }
        secured.close();
        secured.start("SSL");
        assertThat(presented()).isEqualTo(next.certificate());
        secured.close();
        Files.delete(file);
        secured.start("SSL");
        assertThat(presented()).isEqualTo(initial);
    }

    private static void alter(Admin admin, String type, Path file, String password) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        Map.of("type", type, "location", file.toString(), "password", password)
                .forEach((key, value) ->
                        changes.add(new AlterConfigOp(new ConfigEntry(PREFIX + key, value), AlterConfigOp.OpType.SET)));
        admin.incrementalAlterConfigs(Map.of(BROKER, changes)).all().get();
    }

    private Identity expired(String subject) throws Exception {
        return secured.authority.issue(subject, SecuredBroker.HOSTS, SecuredBroker.days(-3), SecuredBroker.days(-2));
    }

    private X509Certificate presented() throws Exception {
        try (SSLSocket socket = connect(null)) {
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    private boolean isServed(Identity client) throws Exception {
        try (SSLSocket socket = connect(client)) {
            socket.getOutputStream().write(HexFormat.of().parseHex("0000000a00120000000000000000"));
            return socket.getInputStream().read() >= 0;
        } catch (SSLException | SocketException rejected) {
            return false;
        }
    }

    private SSLSocket connect(Identity client) throws Exception {
        return (SSLSocket) context(client)
                .getSocketFactory()
                .createSocket("127.0.0.1", secured.listener().port());
    }

    private SSLContext context(Identity client) throws Exception {
        KeyStore store = store("JKS", client);
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, SecuredBroker.PASSWORD.toCharArray());
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private KeyStore store(String type, Identity identity) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setCertificateEntry("ca", secured.authority.identity().certificate());
        if (identity != null) {
            store.setKeyEntry(
                    "own",
                    identity.key(),
                    SecuredBroker.PASSWORD.toCharArray(),
                    identity.chain().toArray(X509Certificate[]::new));
        }
        return store;
    }
}
