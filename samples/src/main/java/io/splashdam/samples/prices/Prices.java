package io.splashdam.samples.prices;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.samples.Sample;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Keeps the latest price of each article, from mails in a directory: {@code bin/splashdam sample prices}. */
public final class Prices implements Sample {
    // Key: article. Value: price, sender and time.
    static final String LATEST = "latest";

    private static final Serde<String> TEXT = Serdes.String();

    static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("mails", Consumed.with(TEXT, TEXT))
                .flatMap((file, mail) -> Mail.parse(mail).prices())
                .groupByKey(Grouped.with(TEXT, JsonSerde.of(Price.class)))
                .reduce((known, next) -> next.sentMs() < known.sentMs() ? known : next, Materialized.as(LATEST));
        return builder.build();
    }

    @Override
    public void run(Path directory, PrintStream out) throws IOException, InterruptedException {
        Path inbox = Files.createDirectory(directory.resolve("inbox"));
        for (String mail : List.of("1.eml", "2.eml", "3.eml")) {
            try (InputStream shipped = Prices.class.getResourceAsStream(mail)) {
                Files.copy(Objects.requireNonNull(shipped), inbox.resolve(mail));
            }
        }
        var prices = Pipeline.builder("prices")
                .source(
                        "mails",
                        DataFiles.feed(inbox).movingTo(inbox.resolve("done")).as(new WholeFiles()))
                .application("latest", topology());
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"));
                Pipeline pipeline = prices.build(Embedded.on(splashdam))) {
            pipeline.run();
            ReadOnlyKeyValueStore<String, Price> latest = pipeline.app().store(LATEST);
            latest.forEach((article, price) -> out.println(article + ": " + price.price() + ", says " + price.from()));
        }
    }
}
