package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.commit.BypassCheck;
import io.splashdam.streams.engine.group.GroupMemberTasks;
import io.splashdam.streams.engine.group.MemberEngines;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.processor.TaskId;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The group goes on without a member, which is back within the same poll. */
class LostMemberIT {
    private static final String APP = "app";

    private final MemoryLog log = new MemoryLog(1);

    /** As the group sees it, it may commit. */
    private final class BackAgain implements GroupMember {
        @Override
        public void join(Collection<String> topics, Listener listener) {}

        @Override
        public void suspend(Set<TaskId> tasks) {}

        @Override
        public OutputTransaction transaction() {
            return log.transaction(APP, "0", ProcessingGuarantee.EXACTLY_ONCE);
        }

        @Override
        public boolean canCommit() {
            return true;
        }

        @Override
        public void requestShutdown() {}

        @Override
        public void leave() {}

        @Override
        public void assign(TopicPartition partition, long offset) {}

        @Override
        public void seek(TopicPartition partition, long offset) {}

        @Override
        public @Nullable SourceBatch poll(long timeoutMs) {
            return null;
        }

        @Override
        public void pause(Set<TopicPartition> partitions) {}

        @Override
        public boolean isReadToEnd(TopicPartition partition) {
            return true;
        }

        @Override
        public void wakeup() {}

        @Override
        public void close() {}
    }

    private GroupMemberTasks tasks() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .to("out", Produced.with(Serdes.String(), Serdes.String()));
        ProcessorTopology topology = builder.build().unwrap(ProcessorTopology.class);
        TaskPlan taskPlan = TaskPlan.of(topology, log::partitionCount, ExchangeMode.TOPIC);
        EngineConfig config = new EngineConfig(APP, new DefaultSerdes(null, null), OffsetReset.EARLIEST, 0, 1 << 20)
                .withExchange(ExchangeMode.TOPIC);
        StoreOpener opener = (task, stores) -> new MemoryBackend(stores.size());
        GroupLayout layout = new GroupLayout(topology, taskPlan, APP, log::partitionCount);
        GroupMember member = new BackAgain();
        return new GroupMemberTasks(
                APP,
                new MemberEngines(
                        taskPlan,
                        null,
                        plan -> new TaskEngine(topology, plan, config, log, opener, member.transaction()),
                        new BypassCheck(log, APP, layout)),
                member,
                layout,
                opener,
                new StateUpdater(APP, topology, taskPlan, config, log, opener, layout, 1, InstantSource.system()),
                () -> false);
    }

    /** Others may have done meanwhile what it has not committed. */
    @Test
    void doesNotCommitWhatItDidBefore() {
        GroupMemberTasks tasks = tasks();
        assertThat(tasks.canCommit()).isTrue();
        tasks.onLost();
        assertThat(tasks.canCommit()).isFalse();
        assertThatThrownBy(tasks::startReadyTasks).isInstanceOf(CommitFailure.class);
    }
}
