package io.splashdam.junit;

import io.splashdam.broker.Broker;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.local.TopicAdmin;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.MemoryDisk;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a real broker in the process of a JUnit test. Kafka clients of any version can connect to it. Each broker uses
 * a free port.
 *
 * <pre>{@code
 * class OrdersTest {
 *     @RegisterExtension
 *     static final SplashdamExtension splashdam = SplashdamExtension.inMemory().topics("orders");
 *
 *     @Test
 *     void ordersArrive() {
 *         var producer = new KafkaProducer<>(Map.of("bootstrap.servers", splashdam.bootstrap(), …));
 *     }
 * }
 * }</pre>
 *
 * <p>In a static field, the broker runs until all tests of the class have finished. In an instance field, each test
 * method has its own broker. Fields and parameters with the annotation {@link BootstrapServers} receive the broker's
 * address. {@link SplashdamTest} does the same without a field.
 *
 * <p>Extensions do not share brokers, so test classes and methods may run in parallel. Settings and topics must be
 * added before the first test starts. All other methods are thread-safe.
 */
public final class SplashdamExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, ParameterResolver {
    private static final Logger log = LoggerFactory.getLogger(SplashdamExtension.class);

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, Topic> topics = new LinkedHashMap<>();
    private boolean isOnDisk;
    private boolean keepsOnFailure;
    private boolean hasFailed;
    private int port;
    private @Nullable Path givenDirectory;

    // Guarded by this, because classes that share an extension may start and end on several threads.
    private int users;
    private @Nullable TestBroker broker;
    private @Nullable Path directory;

    private record Topic(int partitions, Map<String, String> configs) {}

    /** Creates a broker in memory with default settings. For use with {@code @ExtendWith(SplashdamExtension.class)}. */
    public SplashdamExtension() {
        // A test does not have many consumers that start at the same time, for which this delay is meant.
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("journal.bytes", "8mb");
    }

    /**
     * Returns a broker that stores its records in memory. They are lost when the broker's last test has finished. Such
     * a broker starts in milliseconds.
     */
    public static SplashdamExtension inMemory() {
        return new SplashdamExtension();
    }

    /** Returns a broker that flushes its records to a temporary directory. The directory is deleted after the tests. */
    public static SplashdamExtension onDisk() {
        SplashdamExtension extension = new SplashdamExtension();
        extension.isOnDisk = true;
        return extension;
    }

    /**
     * Returns a broker that flushes its records to {@code directory}. The directory is not deleted, so the broker
     * starts with the records of earlier runs.
     */
    public static SplashdamExtension onDisk(Path directory) {
        SplashdamExtension extension = onDisk();
        extension.givenDirectory = directory;
        return extension;
    }

    // ---- Configuration, before the first test

    /** Creates topics with one partition before the first test. */
    public SplashdamExtension topics(String... names) {
        for (String name : names) {
            topic(name, 1);
        }
        return this;
    }

    /** Creates a topic before the first test. */
    public SplashdamExtension topic(String name, int partitions) {
        return topic(name, partitions, Map.of());
    }

    /**
     * Creates a topic with configs before the first test.
     *
     * @param configs uses Kafka's names, such as {@code Map.of("cleanup.policy", "compact")}
     */
    public synchronized SplashdamExtension topic(String name, int partitions, Map<String, String> configs) {
        requireNotStarted();
        topics.put(name, new Topic(partitions, Map.copyOf(configs)));
        return this;
    }

    /** Sets a broker setting by its Kafka name, such as {@code set("auto.create.topics.enable", "false")}. */
    public synchronized SplashdamExtension set(String key, String value) {
        requireNotStarted();
        settings.put(key, value);
        return this;
    }

    /** Adds a schema registry on a free port. It requires {@code io.splashdam:splashdam-registry} on the class path. */
    public SplashdamExtension schemas() {
        return set("schemas.listener", "127.0.0.1:0");
    }

    /** Sets a fixed port instead of a free one. Tests that run at the same time need different ports. */
    public synchronized SplashdamExtension port(int fixedPort) {
        requireNotStarted();
        port = fixedPort;
        return this;
    }

    /** Keeps the temporary directory if a test fails, and logs its path. */
    public synchronized SplashdamExtension keepOnFailure() {
        requireNotStarted();
        keepsOnFailure = true;
        return this;
    }

    private void requireNotStarted() {
        if (broker != null) {
            throw new IllegalStateException(
                    "The broker is already running; add settings and topics where the extension is declared.");
        }
    }

    // ---- Use in tests

    /**
     * Returns the broker's address for the setting {@code bootstrap.servers} of Kafka clients. It does not change after
     * {@link #restart}.
     */
    public String bootstrap() {
        return started().bootstrap();
    }

    /** Returns the value of {@code schema.registry.url}, after {@link #schemas}. It does not change after {@link #restart}. */
    public String schemaRegistryUrl() {
        return started().schemaRegistryUrl();
    }

    /** Returns a client that manages topics without a network connection. */
    public TopicAdmin client() {
        return broker().client();
    }

    /**
     * Returns the running broker.
     *
     * @throws IllegalStateException if the broker is stopped
     */
    Broker broker() {
        return started().broker();
    }

    /** Returns the directory of the records, or null if they are stored in memory. */
    public synchronized @Nullable Path directory() {
        return directory;
    }

    /**
     * Stops the broker cleanly, as SIGTERM does. Clients receive the responses to requests in flight. Afterwards,
     * nothing listens on the port until {@link #start} is called.
     */
    public void stop() {
        started().stop();
    }

    /** Starts the stopped broker again, with the same port and records. */
    public void start() {
        started().start();
    }

    /** Stops and starts the broker. Clients have to reconnect. */
    public void restart() {
        stop();
        start();
    }

    /**
     * Simulates a crash for the clients: closes all connections at once and drops outstanding responses, although the
     * records may have been written. {@link #start} starts the broker again. The data is closed cleanly, so this does
     * not test the recovery after a crash.
     */
    public void kill() {
        started().kill();
    }

    private synchronized TestBroker started() {
        TestBroker now = broker;
        if (now == null) {
            throw new IllegalStateException(
                    "The broker starts with the first test; annotate this field with @RegisterExtension, and use it"
                            + " only in tests or @BeforeAll.");
        }
        return now;
    }

    // ---- JUnit

    @Override
    public void beforeAll(ExtensionContext context) {
        AnnotationSupport.findAnnotation(context.getTestClass(), SplashdamTest.class)
                .ifPresent(this::configure);
        acquireBroker();
        Injection.intoStatics(context.getRequiredTestClass(), bootstrap());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        acquireBroker();
        context.getRequiredTestInstances().getAllInstances().forEach(each -> Injection.into(each, bootstrap()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        recordFailure(context);
        releaseBroker();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        recordFailure(context);
        releaseBroker();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == SplashdamExtension.class
                || type == String.class && parameter.isAnnotated(BootstrapServers.class);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == String.class ? bootstrap() : this;
    }

    private synchronized void configure(SplashdamTest wanted) {
        if (broker != null) {
            // This is a nested class of the annotated one.
            return;
        }
        isOnDisk = wanted.onDisk();
        if (wanted.schemas()) {
            schemas();
        }
        for (String topic : wanted.topics()) {
            topic(topic, wanted.partitions());
        }
        for (String setting : wanted.settings()) {
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(
                        "@SplashdamTest(settings = \"" + setting + "\"): expected the format key=value");
            }
            set(
                    setting.substring(0, equals).strip(),
                    setting.substring(equals + 1).strip());
        }
    }

    /**
     * Registers a user, which is a running test class or method. The first one starts the broker. If the start fails,
     * no user is registered.
     */
    private synchronized void acquireBroker() {
        if (users == 0) {
            TestBroker starting = prepared();
            starting.start();
            broker = starting;
            topics.forEach((name, topic) -> client().createTopicIfAbsent(name, topic.partitions(), topic.configs()));
        }
        users++;
    }

    private TestBroker prepared() {
        // Invalid settings must not leave a directory behind.
        var _ = BrokerConfig.of(settings);
        if (!isOnDisk) {
            return new TestBroker(settings, new MemoryDisk(), Broker.Threads.CALLER, port);
        }
        Path given = givenDirectory;
        directory = given == null ? TestDirectory.make() : given;
        return new TestBroker(settings, new FileDisk(directory), Broker.Threads.OWN, port);
    }

    private synchronized void recordFailure(ExtensionContext context) {
        hasFailed |= context.getExecutionException().isPresent();
    }

    /**
     * Removes a user. The last one stops the broker. JUnit also calls this after the start has failed; then there is
     * nothing to do.
     */
    private synchronized void releaseBroker() {
        users = Math.max(0, users - 1);
        TestBroker ending = broker;
        if (users > 0 || ending == null) {
            return;
        }
        broker = null;
        ending.stop();
        Path used = directory;
        directory = null;
        if (used != null && givenDirectory == null) {
            removeUnlessWanted(used);
        }
        hasFailed = false;
    }

    private void removeUnlessWanted(Path used) {
        if (keepsOnFailure && hasFailed) {
            log.warn("event=directory.kept path={} reason=\"a test failed\"", used);
        } else {
            TestDirectory.remove(used);
        }
    }
}
