package io.splashdam.samples.newsfeed;

import io.splashdam.broker.Splashdam;
import io.splashdam.samples.Sample;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.serde.JsonSerde;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Builds each reader's feed from events, and rebuilds it from the first event: {@code bin/splashdam sample newsfeed}.
 */
public final class NewsFeed implements Sample {
    // Key: post or reader. Value: event. Kept forever, so that feeds can be rebuilt.
    static final String EVENTS = "events";
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Event> EVENT = JsonSerde.of(Event.class);
    private static final Serde<Posts> POSTS = JsonSerde.of(Posts.class);

    /** @param kind posted, edited, deleted or followed */
    record Event(String kind, String author, String text) {}

    /** @param feeds compacted topic: reader -> posts of all authors that the reader follows */
    static Topology topology(String feeds) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, Event> events = builder.stream(EVENTS, Consumed.with(TEXT, EVENT));
        KTable<String, Posts> byAuthor = events.filter(
                        (post, event) -> !event.kind().equals("followed"))
                .toTable(Materialized.as("posts", TEXT, EVENT))
                .filter((post, event) -> !event.kind().equals("deleted"))
                .groupBy((id, event) -> KeyValue.pair(event.author(), Posts.of(id, event)), Grouped.with(TEXT, POSTS))
                .reduce(Posts::with, Posts::without, Materialized.as("posts-by-author"));
        events.filter((reader, event) -> event.kind().equals("followed"))
                .selectKey((reader, event) -> reader + " follows " + event.author())
                .toTable(Materialized.as("subscriptions", TEXT, EVENT))
                .join(
                        byAuthor,
                        Event::author,
                        (event, posts) -> posts,
                        TableJoined.as("authors"),
                        Materialized.as("subscribed-posts", TEXT, POSTS))
                .groupBy((follows, posts) -> KeyValue.pair(follows.split(" ")[0], posts), Grouped.with(TEXT, POSTS))
                .reduce(Posts::with, Posts::without, Materialized.as("feeds"))
                .toStream()
                .to(feeds, Produced.with(TEXT, POSTS));
        return builder.build();
    }

    @Override
    public void run(Path directory, PrintStream out) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            splashdam.client().createTopicIfAbsent(EVENTS, 2, Map.of("retention.ms", "-1"));
            try (var events = TopicWriter.of(splashdam, EVENTS, TEXT, EVENT)) {
                events.write("ada", new Event("followed", "grace", ""), 1);
                events.write("alan", new Event("followed", "grace", ""), 2);
                events.write("alan", new Event("followed", "ada", ""), 3);
                events.write("post-1", new Event("posted", "grace", "A moth in relay 70"), 4);
                events.write("post-2", new Event("posted", "ada", "It weaves algebra"), 5);
                events.write("post-3", new Event("posted", "grace", "Back in five minutes"), 6);
                events.write("post-1", new Event("edited", "grace", "First actual bug found"), 7);
                events.write("post-3", new Event("deleted", "grace", ""), 8);
            }
            Map<String, Posts> feeds = buildFeeds(splashdam, "feeds", directory);
            feeds.forEach((reader, posts) -> out.println(reader + " reads " + posts.texts()));
            boolean isSame = buildFeeds(splashdam, "feeds-again", directory).equals(feeds);
            out.println("rebuilt from the events: " + (isSame ? "identical" : "DIFFERENT"));
        }
    }

    /** Runs the topology as a new application, which starts at the first event. */
    private static Map<String, Posts> buildFeeds(Splashdam splashdam, String feeds, Path directory)
            throws InterruptedException {
        splashdam.client().createTopicIfAbsent(feeds, 1, Map.of("cleanup.policy", "compact"));
        StreamsConfig config = StreamsConfig.of(feeds).with("state.dir", directory.resolve("state"));
        try (KafkaStreams app = new KafkaStreams(topology(feeds), config, Embedded.on(splashdam))) {
            app.start();
            app.awaitCaughtUp(Duration.ofSeconds(30));
        }
        return TopicReader.latest(splashdam, feeds, TEXT, POSTS);
    }
}
