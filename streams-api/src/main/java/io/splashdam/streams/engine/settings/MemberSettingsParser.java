package io.splashdam.streams.engine.settings;

import io.splashdam.streams.GroupProtocol;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.kafka.ClientVersion;
import io.splashdam.streams.engine.plan.MemberSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Collects the settings of an application's group. */
record MemberSettingsParser(StreamsConfig config, PlugIns plugIns) {
    MemberSettings parse(ProcessorTopology topology) {
        return new MemberSettings(
                protocol(topology), AssignmentConfigs.of(config), assignor(), new TreeMap<>(config.getClientTags()));
    }

    private GroupProtocol protocol(ProcessorTopology topology) {
        if (config.getString(StreamsConfig.GROUP_PROTOCOL_CONFIG).equalsIgnoreCase("classic")) {
            return GroupProtocol.CLASSIC;
        }
        if (topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .anyMatch(source -> source.pattern() != null)) {
            throw new UnsupportedOperationException(
                    "group.protocol=streams cannot read topics by a pattern. Set group.protocol=classic, or name the topics.");
        }
        ClientVersion.checkStreamsProtocol();
        return GroupProtocol.STREAMS;
    }

    private @Nullable Supplier<TaskAssignor> assignor() {
        String key = StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG;
        if (config.getString(key) == null) {
            return null;
        }
        // An invalid class is reported now, and not in the first rebalance.
        plugIns.create(key, TaskAssignor.class);
        return () -> plugIns.configured(key, TaskAssignor.class);
    }
}
