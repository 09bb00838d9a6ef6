package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets some topics seem to end at given offsets, until the limit is lifted. The wall clock does not advance event time meanwhile.
 * Global stores ignore the limit. Thread-safe.
 */
public final class InputLimit {
    /** Null while there is no limit. */
    private volatile @Nullable Map<String, List<Long>> ends;

    private volatile Map<String, Long> heldMs = Map.of();

    public InputLimit() {}

    /**
     * Sets the limit. Must first be called before any source is created. A later call may only add topics.
     *
     * @param offsets the end of each partition, by topic. Further partitions of these topics seem empty
     */
    public void set(Map<String, List<Long>> offsets) {
        ends = Map.copyOf(offsets);
    }

    /** Keeps windows from passing an event time for each of some topics, as if records of that time were on their way. */
    public void hold(Map<String, Long> timesMs) {
        heldMs = Map.copyOf(timesMs);
    }

    /** Lets the sources continue behind the limit. */
    public void lift() {
        heldMs = Map.of();
        ends = null;
    }

    boolean isSet() {
        return ends != null;
    }

    long heldMs(String topic) {
        return heldMs.getOrDefault(topic, HeldTimes.NOTHING);
    }

    /** Returns the first offset that is hidden, or {@link Long#MAX_VALUE}. */
    long end(TopicPartition partition) {
        Map<String, List<Long>> all = ends;
        List<Long> ofTopic = all == null ? null : all.get(partition.topic());
        if (ofTopic == null) {
            return Long.MAX_VALUE;
        }
        return partition.partition() < ofTopic.size() ? ofTopic.get(partition.partition()) : 0;
    }

    /**
     * Returns a client whose sources and {@linkplain LogClient#logEndOffsets log end offsets} follow this limit. It is a proxy,
     * because a class would silently fail to forward each default method that is added to the interface.
     */
    public LogClient applyTo(LogClient client) {
        return (LogClient) Proxy.newProxyInstance(
                LogClient.class.getClassLoader(),
                new Class<?>[] {LogClient.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "unwrap" ->
                        ((Class<?>) arguments[0]).isInstance(proxy) ? proxy : call(client, method, arguments);
                    case "equals" -> proxy == arguments[0];
                    case "hasInputLimit" -> isSet();
                    case "withSettings", "withElections", "withClientId" ->
                        applyTo((LogClient) call(client, method, arguments));
                    case "source", "scanSource" -> limited((RecordSource) call(client, method, arguments));
                    case "member" -> limited((GroupMember) call(client, method, arguments));
                    case "logEndOffsets" -> limited((Map<?, ?>) call(client, method, arguments));
                    default -> call(client, method, arguments);
                });
    }

    private static Object call(LogClient client, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(client, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private RecordSource limited(RecordSource source) {
        return isSet() ? new BoundedSource(source, this) : source;
    }

    private GroupMember limited(GroupMember member) {
        return isSet() ? new BoundedSource.Member(member, this) : member;
    }

    private Map<TopicPartition, Long> limited(Map<?, ?> logEnds) {
        Map<TopicPartition, Long> visible = new HashMap<>();
        logEnds.forEach((key, offset) -> {
            TopicPartition partition = (TopicPartition) key;
            visible.put(partition, Math.min((Long) offset, end(partition)));
        });
        return visible;
    }
}
