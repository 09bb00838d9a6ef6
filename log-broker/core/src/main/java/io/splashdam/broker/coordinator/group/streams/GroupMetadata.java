package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.config.StreamsGroupSettings;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the group epoch, and the inputs of an assignment as they were when the epoch began.
 *
 * @param metadataHash the hash of the required topics
 * @param validatedTopologyEpoch the epoch of the topology if its topics were ready, otherwise -1
 * @param assignmentConfigs the settings of the assignor, with Kafka's keys
 * @param storedDescriptionEpoch belongs to Kafka's plugin for topology descriptions (KIP-1331); only preserved here
 * @param failedDescriptionEpoch belongs to the same plugin
 */
record GroupMetadata(
        int epoch,
        long metadataHash,
        int validatedTopologyEpoch,
        Map<String, String> assignmentConfigs,
        int storedDescriptionEpoch,
        int failedDescriptionEpoch) {
    static final GroupMetadata FIRST = new GroupMetadata(
            EpochGroup.FIRST_EPOCH, 0, EpochGroup.NO_EPOCH, Map.of(), EpochGroup.NO_EPOCH, EpochGroup.NO_EPOCH);

    /** Returns the same epoch with the current inputs. */
    GroupMetadata with(ConfiguredTopology configured, StreamsGroupSettings settings) {
        Map<String, String> configs = new TreeMap<>();
        configs.put("num.standby.replicas", String.valueOf(settings.standbyReplicas()));
        if (!settings.rackAwareTags().isEmpty()) {
            configs.put("rack.aware.assignment.tags", String.join(",", settings.rackAwareTags()));
        }
        int validated = configured.isReady() ? configured.topology().epoch() : EpochGroup.NO_EPOCH;
        return new GroupMetadata(
                epoch, configured.metadataHash(), validated, configs, storedDescriptionEpoch, failedDescriptionEpoch);
    }

    GroupMetadata withNextEpoch() {
        return new GroupMetadata(
                epoch + 1,
                metadataHash,
                validatedTopologyEpoch,
                assignmentConfigs,
                storedDescriptionEpoch,
                failedDescriptionEpoch);
    }
}
