package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.CopartitionGroup;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.InternalTopic;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import java.util.List;

/** Reads and writes the fields of Kafka's StreamsGroupTopologyValue. */
final class TopologyFormat {
    private TopologyFormat() {}

    static SchemaWriter write(SchemaWriter out, GroupTopology topology) {
        out.int32(topology.epoch());
        return out.compactArray(topology.subtopologies(), each -> write(out, each))
                .noTags();
    }

    private static void write(SchemaWriter out, Subtopology subtopology) {
        out.compactString(subtopology.id())
                .compactArray(subtopology.sourceTopics(), out::compactString)
                .compactArray(subtopology.sourceRegexes(), out::compactString)
                .compactArray(subtopology.changelogs(), each -> write(out, each))
                .compactArray(subtopology.repartitionSinks(), out::compactString)
                .compactArray(subtopology.repartitionSources(), each -> write(out, each))
                .compactArray(subtopology.copartitionGroups(), each -> write(out, each))
                .noTags();
    }

    private static void write(SchemaWriter out, InternalTopic topic) {
        out.compactString(topic.name()).int32(topic.partitions()).int16(topic.replicationFactor());
        MetadataFormat.writePairs(out, topic.configs()).noTags();
    }

    private static void write(SchemaWriter out, CopartitionGroup group) {
        out.compactArray(group.sourceTopics(), index -> out.int16(index))
                .compactArray(group.sourceRegexes(), index -> out.int16(index))
                .compactArray(group.repartitionSources(), index -> out.int16(index))
                .noTags();
    }

    static GroupTopology read(SchemaReader in) {
        return new GroupTopology(in.int32(), in.structures(() -> readSubtopology(in)));
    }

    private static Subtopology readSubtopology(SchemaReader in) {
        return new Subtopology(
                in.string(),
                in.strings(),
                in.strings(),
                readTopics(in),
                in.strings(),
                readTopics(in),
                in.structures(
                        () -> new CopartitionGroup(in.array(in::int16), in.array(in::int16), in.array(in::int16))));
    }

    private static List<InternalTopic> readTopics(SchemaReader in) {
        return in.structures(
                () -> new InternalTopic(in.string(), in.int32(), in.int16(), MetadataFormat.readPairs(in)));
    }
}
