package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads events like the public ones of GitHub, whose fields depend on their types. */
@Timeout(60)
class ChangingMessagesIT {
    private static final int EVENTS = 800;

    record Event(String type, Actor actor, Actor org, Payload payload, Instant createdAt) {}

    record Actor(long id, String login) {}

    record Payload(String action, Optional<String> ref, Integer size, Optional<Issue> issue, List<Commit> commits) {}

    record Issue(long number, Optional<Actor> assignee) {}

    record Commit(String sha) {}

    record Misspelled(String type, Author actor, String country, Optional<String> never) {}

    record Author(Optional<String> logn) {}

    private final Splashdam splashdam = Splashdam.inMemory();
    private final BlockingQueue<Object> results = new LinkedBlockingQueue<>();

    @TempDir
    Path temp;

    @BeforeEach
    void createTopic() {
        splashdam.client().createTopic("events", 3, Map.of());
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void allEventsAreReadWithoutAWarning() throws Exception {
        write(event -> {});

        assertThat(run(Event.class).toString()).doesNotContain("warning");

        List<Event> events = take();
        assertThat(events).filteredOn(event -> event.org() != null).hasSize(8);
        assertThat(events)
                .filteredOn(event -> event.payload().issue().isPresent())
                .hasSize(EVENTS / 4);
    }

    @Test
    void aServiceContinuesWhileItsProducerAddsAndRemovesFields() throws Exception {
        try (Pipeline service = pipeline(Event.class)) {
            service.serve();
            write(event -> {});
            assertThat(take()).allMatch(event -> event.createdAt() != null);

            write(event -> event.put("region", "eu")
                    .withObjectProperty("actor")
                    .putArray("badges")
                    .add(1));
            assertThat(take()).allMatch(event -> event.actor().login().equals("ann"));

            write(event -> event.put("region", "eu").remove("created_at"));
            assertThat(take()).allMatch(event -> event.createdAt() == null);
        }
    }

    @Test
    void aFieldThatNoRecordHasIsReportedOnceWithTheSimilarName() throws Exception {
        write(event -> {});

        try (var log = new LogCapture()) {
            assertThat(run(Misspelled.class).toString().replaceAll(":\\d+", ":NN"))
                    .endsWith("""
                    warning: stream events (ChangingMessagesIT.java:NN) has not found the field Author.logn in 800 examined objects, \
                    but has found login. Correct the name, or add @JsonAlias.
                    warning: stream events (ChangingMessagesIT.java:NN) has not found the field Misspelled.country in 800 examined objects. \
                    Correct the name, or declare the field as an Optional.
                    """);
            assertThat(log.text().lines().filter(line -> line.contains("has not found")))
                    .hasSize(2);
        }
        assertThat(results).hasSize(EVENTS);
    }

    private void write(Consumer<ObjectNode> change) {
        try (var writer = TopicWriter.of(splashdam, "events", Serdes.String(), Serdes.String())) {
            for (int i = 0; i < EVENTS; i++) {
                ObjectNode event = event(i);
                change.accept(event);
                writer.write("repo-" + i % 50, event.toString(), i);
            }
        }
    }

    private static ObjectNode event(int number) {
        ObjectNode event = JsonNodeFactory.instance
                .objectNode()
                .put("id", "" + number)
                .put("public", true)
                .put("created_at", "2027-01-04T12:00:00Z");
        event.putObject("actor").put("id", 7).put("login", "ann").put("display_login", "Ann");
        event.putObject("repo").put("id", number % 50).put("name", "ann/tea");
        if (number % 100 == 99) {
            event.putObject("org").put("id", 8).put("login", "shop").put("gravatar_id", "");
        }
        ObjectNode payload = event.put(
                        "type", List.of("Push", "Create", "Watch", "Issues").get(number % 4) + "Event")
                .putObject("payload");
        switch (number % 4) {
            case 0 ->
                payload.put("push_id", number)
                        .put("ref", "refs/heads/main")
                        .put("size", 1)
                        .putArray("commits")
                        .addObject()
                        .put("sha", "a1")
                        .put("distinct", true);
            case 1 -> payload.putNull("ref").put("ref_type", "repository");
            case 2 -> payload.put("action", "started");
            default ->
                payload.put("action", "opened")
                        .putObject("issue")
                        .put("number", number)
                        .putNull("assignee")
                        .putArray("labels");
        }
        return event;
    }

    private List<Event> take() throws InterruptedException {
        List<Event> events = new ArrayList<>();
        while (events.size() < EVENTS) {
            events.add((Event) results.take());
        }
        return events;
    }

    private PipelineSummary run(Class<?> type) throws InterruptedException {
        try (Pipeline pipeline = pipeline(type)) {
            return pipeline.run();
        }
    }

    private Pipeline pipeline(Class<?> type) {
        return Pipeline.builder("github")
                .application(
                        "main",
                        builder -> builder.stream("events", Consumed.of(type))
                                .foreach((repo, event) -> results.add(event)))
                .set("state.dir", temp)
                .build(Embedded.on(splashdam));
    }
}
