package io.splashdam.app.apply;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A change of one topic. {@code -o json} prints exactly these fields. */
record Step(
        Action action,
        String topic,
        @Nullable Integer partitionsBefore,
        @Nullable Integer partitions,
        @Nullable Short replicationFactor,
        List<SettingChange> settings) {
    /** The kind of change. */
    enum Action {
        CREATE("+", "created"),
        CHANGE("~", "changed"),
        DELETE("-", "deleted");

        private final String sign;
        private final String done;

        Action(String sign, String done) {
            this.sign = sign;
            this.done = done;
        }

        String sign() {
            return sign;
        }

        String done() {
            return done;
        }
    }

    /**
     * A changed setting. {@code before} is null for a new topic, and {@code now} is null if the setting is reset to its
     * default.
     */
    record SettingChange(
            String key, @Nullable String before, @Nullable String now) {}

    static Step create(DesiredTopic wanted) {
        List<SettingChange> settings = wanted.configs().entrySet().stream()
                .filter(setting -> setting.getValue() != null)
                .map(setting -> new SettingChange(setting.getKey(), null, setting.getValue()))
                .toList();
        return new Step(Action.CREATE, wanted.name(), null, wanted.partitions(), wanted.replicationFactor(), settings);
    }

    static Step change(ActualTopic actual, @Nullable Integer partitions, List<SettingChange> settings) {
        return new Step(Action.CHANGE, actual.name(), actual.partitions(), partitions, null, settings);
    }

    static Step delete(ActualTopic actual) {
        return new Step(Action.DELETE, actual.name(), actual.partitions(), null, null, List.of());
    }

    boolean isGrowing() {
        return action == Action.CHANGE && partitions != null;
    }

    /** Returns the change in the style of a diff. */
    String text() {
        var text = new StringBuilder(action.sign()).append(' ').append(topic);
        switch (action) {
            case CREATE -> {
                text.append(partitions == null ? "" : "  partitions=" + partitions);
                text.append(replicationFactor == null ? "" : "  replication-factor=" + replicationFactor);
            }
            case CHANGE ->
                text.append(partitions == null ? "" : "  partitions " + partitionsBefore + " → " + partitions);
            case DELETE ->
                text.append("  and all records in its ")
                        .append(partitionsBefore)
                        .append(" partitions");
        }
        for (SettingChange setting : settings) {
            text.append(System.lineSeparator()).append("    ").append(setting.key());
            if (action == Action.CREATE) {
                text.append('=').append(setting.now());
            } else {
                text.append("  ").append(setting.before() == null ? "(default)" : setting.before());
                text.append(" → ").append(setting.now() == null ? "(default)" : setting.now());
            }
        }
        return text.toString();
    }

    /** Returns the settings to set, without those that are reset. */
    Map<String, String> toSet() {
        var toSet = new java.util.TreeMap<String, String>();
        for (SettingChange setting : settings) {
            if (setting.now() != null) {
                toSet.put(setting.key(), setting.now());
            }
        }
        return toSet;
    }
}
