package io.splashdam.streams;

import static io.splashdam.streams.Rig.TIMEOUT;
import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static io.splashdam.streams.Rig.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.app.InstanceReporter;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.GroupMembers;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Repartitioned;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts an application without a pipeline while another version of it runs. */
class OtherVersionIT {
    private final List<KafkaStreams> apps = new ArrayList<>();
    private Rig rig;

    @TempDir
    Path temp;

    @BeforeEach
    void open() {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        apps.forEach(KafkaStreams::close);
        rig.close();
    }

    private static void repartitioned(StreamsBuilder builder) {
        builder.stream("in").repartition(Repartitioned.as("moved")).to("out");
    }

    @Test
    void anInstanceWaitsUntilTheOtherVersionHasStopped() throws Exception {
        KafkaStreams old = start(OtherVersionIT::repartitioned, cluster());
        catchUp(old);
        KafkaStreams next = started(new KafkaStreams(build(Rig::copy), settings("bootstrap.servers", rig.bootstrap())));
        eventually(() -> assertThat(stateOf(next)).isEqualTo("WAITING"));

        expectCopied("a");
        old.close();
        expectCopied("a", "b");
        catchUp(next);
        assertThat(stateOf(next)).isEqualTo("RUNNING");
    }

    @Test
    void unreadRecordsCountWhenTheNewVersionTakesOver() throws Exception {
        rig.lines.writeByKey("in", "k", "a");
        Consumer<StreamsBuilder> failing = builder -> builder.stream("in")
                .repartition(Repartitioned.as("moved"))
                .peek((key, value) -> {
                    throw new IllegalStateException("stop");
                })
                .to("out");
        failureOf(rig.start(Mode.EMBEDDED, failing, "exchange", "packed"));
        KafkaStreams old = new KafkaStreams(build(OtherVersionIT::repartitioned), config(), cluster());
        old.pause();
        assertThat(started(old).await(State.RUNNING, TIMEOUT)).isTrue();

        KafkaStreams next = start(Rig::copy, cluster());
        assertThat(stateOf(next)).isEqualTo("WAITING");
        old.close();

        assertThat(failureOf(next))
                .hasMessageContainingAll("has unread records, which would be lost", "run the previous version");
        next.close();

        try (KafkaStreams previous = start(OtherVersionIT::repartitioned, cluster())) {
            catchUp(previous);
        }
        start(Rig::copy, cluster());
        expectCopied("a", "b");
    }

    @Test
    void anInstanceThatWaitsCanBeClosed() throws Exception {
        catchUp(start(OtherVersionIT::repartitioned, cluster()));
        KafkaStreams next = start(Rig::copy, cluster());
        assertThat(stateOf(next)).isEqualTo("WAITING");

        assertThat(next.close(TIMEOUT)).isTrue();

        assertThat(next.state()).isEqualTo(State.NOT_RUNNING);
        expectCopied("a");
    }

    @Test
    void aStandbyWithOtherStagesWaitsToo() throws Exception {
        Object[] elected = {"exchange", "local", "processing.guarantee", "at_least_once"};
        KafkaStreams old = start(OtherVersionIT::repartitioned, cluster(), elected);
        catchUp(old);

        assertThat(stateOf(start(Rig::copy, cluster(), elected))).isEqualTo("WAITING");
        old.close();

        expectCopied("a");
    }

    @Test
    void theCoordinatorRefusesAVersionThatHasNotSeenTheOtherOne() throws Exception {
        catchUp(start(Rig::copy, cluster()));

        KafkaStreams next = start(OtherVersionIT::repartitioned, seeingNoMembersAtTheStart());

        assertThat(failureOf(next)).hasMessageContaining("Another version of application app has taken over");
        expectCopied("a");
    }

    @Test
    void instancesWithoutADigestAreReplacedOneByOne() throws Exception {
        KafkaStreams earlier = start(OtherVersionIT::repartitioned, withoutDigest(cluster()));
        catchUp(earlier);
        KafkaStreams next = start(OtherVersionIT::repartitioned, cluster());
        eventually(() -> assertThat(List.of(earlier, next))
                .allMatch(app -> app.metadataForLocalThreads().stream()
                        .anyMatch(thread -> thread.activeTasks().size() == 1)));
        expectCopied("a");

        earlier.close();
        expectCopied("a", "b");

        assertThat(stateOf(start(Rig::copy, cluster()))).isEqualTo("WAITING");
    }

    @Test
    void anInstanceWithTimersWaitsForThoseWithoutADigest() throws Exception {
        Consumer<StreamsBuilder> silence = builder -> builder.<String, String>stream("in")
                .groupByKey()
                .silentFor(Duration.ofHours(1))
                .to("out");
        catchUp(start(silence, withoutDigest(cluster())));

        assertThat(stateOf(start(silence, cluster()))).isEqualTo("WAITING");
    }

    @Test
    void anInstanceCannotJoinOneThatRunsInItsBroker() throws Exception {
        catchUp(rig.start(Mode.EMBEDDED, Rig::copy));

        assertThatThrownBy(() -> start(Rig::copy, cluster(), "exchange", "local"))
                .hasMessageContaining("runs in the process of its broker");
        expectCopied("a");
    }

    /** Writes the last of some values, and expects all of them in the output. */
    private void expectCopied(String... values) {
        rig.lines.writeByKey("in", "k", values[values.length - 1]);
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly(values));
    }

    private static String stateOf(KafkaStreams app) {
        return new InstanceReporter(app.unwrap(Lifecycle.class)).state();
    }

    private LogClient cluster() {
        return KafkaCluster.at(rig.bootstrap(), Map.of());
    }

    private static Topology build(Consumer<StreamsBuilder> topology) {
        var builder = new StreamsBuilder();
        topology.accept(builder);
        return builder.build();
    }

    private Properties settings(Object... more) {
        Properties settings = rig.settings(more);
        settings.put("state.dir", temp.resolve("state-" + apps.size()).toString());
        settings.put("consumer.heartbeat.interval.ms", 100);
        return settings;
    }

    private StreamsConfig config(Object... more) {
        return new StreamsConfig(settings(more));
    }

    private KafkaStreams start(Consumer<StreamsBuilder> topology, LogClient log, Object... more) {
        return started(new KafkaStreams(build(topology), config(more), log));
    }

    private KafkaStreams started(KafkaStreams app) {
        apps.add(app);
        app.start();
        return app;
    }

    /** Behaves like an instance that has looked at the group just before another version has joined it. */
    private LogClient seeingNoMembersAtTheStart() {
        var isFirst = new AtomicBoolean(true);
        return changed(
                LogClient.class,
                cluster(),
                (log, method, arguments) ->
                        method.getName().equals("membersOf") && arguments[0].equals("app") && isFirst.getAndSet(false)
                                ? GroupMembers.NONE
                                : method.invoke(log, arguments));
    }

    /** Joins its group as all instances did before there were digests. */
    private static LogClient withoutDigest(LogClient cluster) {
        return changed(LogClient.class, cluster, (log, method, arguments) -> {
            if (method.getName().equals("member")) {
                arguments[3] = changed(
                        GroupMember.Context.class,
                        arguments[3],
                        (context, call, none) ->
                                call.getName().equals("version") ? GroupVersion.NONE : call.invoke(context, none));
            }
            return method.invoke(log, arguments);
        });
    }

    private interface Change {
        Object apply(Object target, Method method, Object[] arguments) throws ReflectiveOperationException;
    }

    /** The change also applies to the copies that an object returns, such as a client with other settings. */
    private static <T> T changed(Class<T> type, Object target, Change change) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    try {
                        Object result = change.apply(target, method, arguments);
                        return type.isInstance(result) ? changed(type, result, change) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
