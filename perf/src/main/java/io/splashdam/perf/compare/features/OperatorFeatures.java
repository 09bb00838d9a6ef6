package io.splashdam.perf.compare.features;

import java.util.List;

/** Lists the operators of the DSL. The baseline of each is a loop from the same bytes to the same bytes. */
final class OperatorFeatures {
    private static final long RECORDS = 200_000;

    static final List<Feature> ALL = List.of(
            feature("step-map", "Filter and map", StatelessCases.filterAndMap()),
            feature("step-flatmap", "Flat map", StatelessCases.flatMap()),
            feature("step-split", "Split and merge", StatelessCases.splitAndMerge()),
            feature("step-repartition", "New key and repartitioning", StatelessCases.repartition()),
            feature("step-async", "Asynchronous calls", StatelessCases.mapAsync()),
            feature("group-count", "Count by a new key", AggregateCases.count()),
            feature("group-reduce", "Reduce", AggregateCases.reduce()),
            feature("group-aggregate", "Aggregate", AggregateCases.aggregate()),
            feature("group-cogroup", "Cogroup", AggregateCases.cogroup()),
            feature("group-table", "Aggregate of a table", AggregateCases.regroup()),
            feature("distinct", "Deduplication by id", AggregateCases.distinct()),
            feature("window-tumbling", "Tumbling windows", WindowCases.tumbling()),
            feature("window-hopping", "Hopping windows", WindowCases.hopping()),
            feature("window-calendar", "Calendar windows", WindowCases.calendar()),
            feature("window-sliding", "Sliding windows", WindowCases.sliding()),
            feature("window-session", "Sessions", WindowCases.sessions()),
            feature("window-final", "Final results of windows", WindowCases.finalResults()),
            feature("window-suppress", "Suppressed updates of windows", WindowCases.suppress()),
            feature("join-lookup", "Stream-table join", JoinCases.streamAndTable()),
            feature("join-versioned", "Join with a versioned table", JoinCases.versionedTable()),
            feature("join-global", "Join with a global table", JoinCases.globalTable()),
            feature("join-tables", "Table-table join", JoinCases.tables()),
            feature("join-foreign", "Foreign-key join", JoinCases.foreignKey()),
            feature("join-streams", "Stream-stream join", JoinCases.streams()),
            feature("join-left", "Left stream-stream join", JoinCases.leftStreams()),
            feature("top-table", "Top N of a table", RankingCases.top()),
            feature("top-window", "Top N of each window", RankingCases.topPerWindow()));

    private OperatorFeatures() {}

    private static Feature feature(String name, String title, OperatorCase operator) {
        return new Feature(
                name,
                title,
                "a loop",
                RECORDS,
                (records, directory, bench) -> new OperatorTrial(operator, records, directory));
    }
}
