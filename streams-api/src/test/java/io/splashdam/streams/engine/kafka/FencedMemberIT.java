package io.splashdam.streams.engine.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.kstream.Consumed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a failover, the coordinator may know a static member under another id. Here a second consumer causes that state. */
class FencedMemberIT {
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final Map<String, Object> SETTINGS = Map.of("heartbeat.interval.ms", 500);

    private final Splashdam splashdam = Splashdam.inMemory();
    private final String bootstrap = splashdam.listen(0);
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));

    @AfterEach
    void close() {
        admin.close();
        splashdam.close();
    }

    @Test
    void aNodeJoinsItsElectionAgain() throws Exception {
        try (Election election = KafkaElection.join(
                ClientSettings.of(bootstrap, SETTINGS),
                "work",
                "node-1",
                "__consumer_offsets",
                "",
                GroupVersion.NONE)) {
            await().atMost(WAIT).until(() -> election.role() == Election.Role.ACTIVE);

            awaitOtherMember("work-election", replaceMember("work-election", "__consumer_offsets"));

            await().atMost(WAIT).until(() -> election.role() == Election.Role.ACTIVE);
        }
    }

    @Test
    void anApplicationJoinsAgainButStopsIfItIsFencedTwice(@TempDir Path state) throws Exception {
        splashdam.client().createTopicIfAbsent("in", 1, Map.of());
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())).foreach((key, value) -> {});
        var config = StreamsConfig.of("app").with("state.dir", state);
        try (var app = new KafkaStreams(builder.build(), config, KafkaCluster.at(bootstrap, SETTINGS))) {
            app.start();
            assertThat(app.await(State.RUNNING, WAIT)).isTrue();

            awaitOtherMember("app", replaceMember("app", "in"));
            assertThat(app.awaitCaughtUp(WAIT)).isTrue();

            replaceMember("app", "in");
            await().atMost(WAIT).until(() -> app.failure() != null);
            assertThat(app.failure()).hasMessageContaining("use a different state.dir");
        }
    }

    /** Returns the member ids that do not show that the member has joined again. */
    private List<String> replaceMember(String group, String topic) throws Exception {
        ConsumerGroupDescription before = describe(group);
        var member = before.members().iterator().next();
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                group,
                "group.instance.id",
                member.groupInstanceId().orElseThrow(),
                "enable.auto.commit",
                false,
                "partition.assignment.strategy",
                NamedAssignor.class.getName(),
                "assignor.name",
                before.partitionAssignor());
        try (var second = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            second.subscribe(List.of(topic));
            await().atMost(WAIT).pollInSameThread().until(() -> {
                second.poll(Duration.ofMillis(100));
                return !second.groupMetadata().memberId().isEmpty();
            });
            return List.of(member.consumerId(), second.groupMetadata().memberId());
        } catch (FencedInstanceIdException hasJoinedAgain) {
            return List.of(member.consumerId());
        }
    }

    private void awaitOtherMember(String group, List<String> formerIds) {
        await().atMost(WAIT)
                .until(
                        () -> describe(group),
                        now -> now.groupState() == GroupState.STABLE
                                && now.members().stream().anyMatch(each -> !formerIds.contains(each.consumerId())));
    }

    private ConsumerGroupDescription describe(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group);
    }

    /** Lets a plain consumer join a group that uses another assignor. */
    public static final class NamedAssignor extends RangeAssignor implements Configurable {
        private String name = "";

        @Override
        public void configure(Map<String, ?> configs) {
            name = (String) configs.get("assignor.name");
        }

        @Override
        public String name() {
            return name;
        }
    }
}
