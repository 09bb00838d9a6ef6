package io.splashdam.streams.engine.dsl;

import java.util.List;

/** Names the topic and the three nodes of a repartitioning. The filter drops records without a key. */
record RepartitionNodes(String topic, String filter, String sink, String source) {
    List<String> names() {
        return List.of(filter, sink, source);
    }

    RepartitionNodes withSuffix(String suffix) {
        return new RepartitionNodes(topic + suffix, filter + suffix, sink + suffix, source + suffix);
    }
}
