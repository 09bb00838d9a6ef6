package io.splashdam.perf.nexmark;

import io.splashdam.perf.workload.Inputs.InputReceiver;
import io.splashdam.perf.workload.Job;
import io.splashdam.streams.Topology;
import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.common.serialization.LongSerializer;

/**
 * Combines a query with its input.
 *
 * @param records the number of events of all types
 * @param eventsPerSecond the rate of the events in event time
 */
public record NexmarkJob(Query query, long records, long seed, int eventsPerSecond) implements Job {
    /** The largest input whose event time is within the grace period of the windows. */
    public static final long MAX_EVENTS = QueryTopology.GRACE.toSeconds() * Events.STANDARD_PER_SECOND;

    /** Creates a job with the standard rate of 10,000 events per second. */
    public NexmarkJob(Query query, long records, long seed) {
        this(query, records, seed, Events.STANDARD_PER_SECOND);
    }

    @Override
    public String name() {
        return "nexmark-" + query;
    }

    @Override
    public List<String> topics() {
        return List.of("events-" + records + "-" + eventsPerSecond);
    }

    @Override
    public void generate(InputReceiver receiver) {
        var keys = new LongSerializer();
        var values = EventSerdes.EVENT.serializer();
        events().forEach(event ->
                receiver.append(0, event.timestampMs(), keys.serialize("", event.key()), values.serialize("", event)));
    }

    @Override
    public Topology topology(List<String> inputs, String output) {
        return QueryTopology.of(query, inputs.get(0), output, events().maxAuctionMs());
    }

    @Override
    public boolean emitsUpdates() {
        return query.emitsUpdates();
    }

    @Override
    public void computeResults(BiConsumer<byte[], byte[]> results) {
        new QueryReference(events(), results).compute(query);
    }

    private Events events() {
        return new Events(records, seed, eventsPerSecond);
    }
}
