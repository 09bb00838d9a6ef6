package io.splashdam.app.reassign;

import io.splashdam.console.replicas.Move;
import io.splashdam.console.replicas.ReplicaSizes;
import io.splashdam.shell.Table;
import io.splashdam.shell.Words;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of the command. {@code -o json} prints exactly these fields, which are also a valid plan. */
record Report(int version, List<Row> partitions) {
    private static final int MAX_TABLE_ROWS = 30;

    /** A move. The bytes are summed over all new replicas. */
    record Row(
            String topic,
            int partition,
            List<Integer> previousReplicas,
            List<Integer> replicas,
            String state,
            long bytesToCopy,
            long bytesCopied) {}

    /** Moves that are complete come last, because the table is cut off. */
    static Report of(List<Move> moves, ReplicaSizes sizes, Function<Move, MoveState> states) {
        List<Row> rows = new ArrayList<>();
        for (Move move : moves) {
            MoveState state = states.apply(move);
            long bytes = move.bytesToCopy(sizes);
            rows.add(new Row(
                    move.id().topic(),
                    move.id().partition(),
                    move.from(),
                    move.to(),
                    state.text(),
                    bytes,
                    state == MoveState.COMPLETE ? bytes : move.bytesCopied(sizes)));
        }
        rows.sort(Comparator.comparing((Row row) -> row.state().equals(MoveState.COMPLETE.text()))
                .thenComparing(row -> row.topic().startsWith("__")));
        return new Report(1, rows);
    }

    /** Returns the names of the partitions in a state. */
    List<String> in(MoveState state) {
        return partitions.stream()
                .filter(row -> row.state().equals(state.text()))
                .map(row -> row.topic() + "-" + row.partition())
                .toList();
    }

    void print(PrintStream out) {
        var table = new Table("TOPIC", "PARTITION", "FROM", "TO", "STATE", "BYTES-TO-COPY", "COPIED");
        partitions.forEach(row -> table.row(
                row.topic(),
                row.partition(),
                Words.ids(row.previousReplicas()),
                Words.ids(row.replicas()),
                row.state(),
                row.bytesToCopy(),
                row.bytesCopied()));
        table.print(out, MAX_TABLE_ROWS);
        out.println(Stream.of(MoveState.values())
                .filter(state -> !in(state).isEmpty())
                .map(state -> Words.count(in(state).size(), "partition") + " " + state.text())
                .collect(Collectors.joining(", ")));
    }
}
