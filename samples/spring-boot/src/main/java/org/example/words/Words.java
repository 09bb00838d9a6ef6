package org.example.words;

import io.splashdam.streams.KafkaStreams;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

/** Writes the input of the topology, queries its state store and consumes its output. */
@Service
class Words {
    private final KafkaTemplate<String, String> kafka;
    private final KafkaStreams app;
    private final ApplicationEventPublisher events;

    record Counted(String word, long count) {}

    Words(KafkaTemplate<String, String> kafka, KafkaStreams app, ApplicationEventPublisher events) {
        this.kafka = kafka;
        this.app = app;
        this.events = events;
    }

    void add(String line) {
        kafka.send("lines", line).join();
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
