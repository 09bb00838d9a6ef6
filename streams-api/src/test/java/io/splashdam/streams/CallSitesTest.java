package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Verifies that nodes and stores know the calls that have added them. */
class CallSitesTest {
    private final StreamsBuilder builder = new StreamsBuilder();

    @Test
    void aNodeIsNamedByTheMethodThatTheApplicationCalled() {
        builder.stream("in")
                .groupBy((key, value) -> value)
                .count(Materialized.as("counts"))
                .toStream()
                .to("out");
        Topology topology = builder.build();

        assertThat(methods(topology.unwrap(ProcessorTopology.class)))
                .containsExactly("stream", "groupBy", "count", "count", "count", "count", "toStream", "to");
        assertThat(topology.unwrap(ProcessorTopology.class).storeLabel("counts"))
                .matches("counts of count \\(CallSitesTest.java:\\d+\\)");
    }

    @Test
    void theProcessorApiHasLinesToo() {
        Topology topology = new Topology().addSource("first", "in");
        int line = new Throwable().getStackTrace()[0].getLineNumber() - 1;

        assertThat(topology.unwrap(ProcessorTopology.class).nodeLabel("first"))
                .isEqualTo("addSource in (CallSitesTest.java:" + line + ")");
    }

    @Test
    void aCallInsideAFunctionOfTheApplicationIsItsOwn() {
        builder.stream("in")
                .split()
                .defaultBranch(Branched.withConsumer(rest -> List.of("out").forEach(rest::to)));

        assertThat(methods(builder.build().unwrap(ProcessorTopology.class)))
                .containsExactly("stream", "split", "defaultBranch", "to");
    }

    @Test
    void aStoreThatAJoinRequiresBelongsToItsTable() {
        KTable<Object, Object> table = builder.table("rows");
        builder.stream("in").join(table, (left, right) -> left);
        Topology topology = builder.build();

        assertThat(topology.unwrap(ProcessorTopology.class).storeNames())
                .singleElement()
                .satisfies(store -> assertThat(
                                topology.unwrap(ProcessorTopology.class).storeLabel(store))
                        .startsWith("of table (CallSitesTest.java:"));
    }

    @Test
    void anOptimizationKeepsTheCallsOfTheNodesThatItReplaces() {
        KStream<Object, Object> changed = builder.stream("in").selectKey((key, value) -> value);
        changed.groupByKey().count();
        changed.groupByKey().count();
        Properties settings = new Properties();
        settings.put(StreamsConfig.TOPOLOGY_OPTIMIZATION_CONFIG, StreamsConfig.OPTIMIZE);

        assertThat(methods(builder.build(settings).unwrap(ProcessorTopology.class)))
                .containsOnly("stream", "selectKey", "count");
    }

    @Test
    void aNameThatIsUsedTwiceIsReportedWithBothCalls() {
        builder.table("rows", Materialized.as("same"));
        builder.stream("in").groupByKey().count(Materialized.as("same"));

        assertThatThrownBy(builder::build)
                .hasMessageContainingAll("those of table (CallSitesTest.java:", " and count (CallSitesTest.java:");
    }

    private static List<String> methods(ProcessorTopology topology) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .map(node -> topology.nodeCallSite(node.name()).orElseThrow())
                .map(site -> site.place().startsWith("CallSitesTest.java:") ? site.method() : site.toString())
                .toList();
    }
}
