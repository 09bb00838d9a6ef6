package org.example.words;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.embedded.TopicWriter;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

/** Writes the input of the topology, queries its state store and consumes its output. */
@Service
class Words {
    private final TopicWriter<String, String> lines;
    private final KafkaStreams app;
    private final ApplicationEventPublisher events;

    record Counted(String word, long count) {}

    Words(TopicWriter<String, String> lines, KafkaStreams app, ApplicationEventPublisher events) {
        this.lines = lines;
        this.app = app;
        this.events = events;
    }

    /** Returns when the line is on disk. All request threads share the writer. */
    void add(String line) {
        lines.write(null, line).join();
    }

    long count(String word) {
        Long count = app.<String, Long>store("word-counts").get(word);
        return count == null ? 0 : count;
    }

    @KafkaListener(topics = "counts", groupId = "events")
    void onCount(ConsumerRecord<String, Long> count) {
        events.publishEvent(new Counted(count.key(), count.value()));
    }
}
