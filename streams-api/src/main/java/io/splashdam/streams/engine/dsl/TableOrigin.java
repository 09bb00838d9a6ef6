package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.join.TableTableJoin;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.Suppress;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.table.TableScan;
import io.splashdam.streams.engine.operator.table.TableTransform;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.operator.table.ValueTransform;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What stands behind a {@link KTable} while its topology is built: how it is looked into, and whether it says what its changes replace. */
interface TableOrigin extends TableScan.Table {
    /**
     * Asks for what each change replaces.
     *
     * @param isForced true: a table that is not kept is kept from now on, if it must be
     * @return false when it cannot be known
     */
    boolean sendOldValues(boolean isForced);

    /** Makes the stores in which {@link #view} looks forward their changes at once, and not at the next commit. */
    void sendEachChange();

    /** How another operator looks into the table; one that must be kept for that is kept from now on. */
    @Override
    TableView view();

    /** Returns the windows that are the keys of the table, or null if it has none. */
    default @Nullable WindowCut windows() {
        return null;
    }

    /** Returns true if the table is known to forward each row once, and never to change or delete it. */
    default boolean hasFinalRows() {
        return false;
    }

    /** No versions stand behind the table. */
    long NO_VERSIONS = -1;

    /** How far back behind stream time the table's versions are known, in milliseconds; {@link #NO_VERSIONS} for a table without. */
    default long historyMs() {
        return NO_VERSIONS;
    }

    default boolean isVersioned() {
        return historyMs() != NO_VERSIONS;
    }

    /** A table that holds the changes of another one back. */
    static TableOrigin suppressed(
            TableOrigin above,
            Function<OperatorContext, AggregateStore> buffer,
            String store,
            @Nullable WindowCut windows,
            TableRequirements demand) {
        return new TableOrigin() {
            @Override
            public boolean sendOldValues(boolean isForced) {
                return above.sendOldValues(isForced);
            }

            @Override
            public void sendEachChange() {
                // Lookups find the forwarded values.
            }

            @Override
            public List<String> keyStores() {
                // A deleted row is only in the buffer until its deletion is forwarded. Windows are read from their
                // store.
                return above.windows() != null ? above.keyStores() : both(above.keyStores(), List.of(store));
            }

            @Override
            public TableView view() {
                demand.requireStore();
                return Suppress.view(store, buffer, above.view());
            }

            @Override
            public @Nullable WindowCut windows() {
                return windows;
            }
        };
    }

    /** A table that lies in a store. */
    static TableOrigin stored(AggregateStore store, StoreShape shape, TableRequirements demand) {
        return new TableOrigin() {
            @Override
            public boolean sendOldValues(boolean isForced) {
                demand.requireOldValues();
                return true;
            }

            @Override
            public void sendEachChange() {
                demand.requireEachChange();
            }

            @Override
            public List<String> keyStores() {
                return List.of(store.name());
            }

            @Override
            public TableView view() {
                return TableView.ofStore(store);
            }

            @Override
            public long historyMs() {
                return historyMsOf(shape);
            }
        };
    }

    /** The same table, which asks another one, too, for what its changes replace. */
    default TableOrigin askingToo(TableOrigin other) {
        TableOrigin kept = this;
        return new TableOrigin() {
            @Override
            public boolean sendOldValues(boolean isForced) {
                return other.sendOldValues(isForced) && kept.sendOldValues(isForced);
            }

            @Override
            public void sendEachChange() {
                kept.sendEachChange();
            }

            @Override
            public List<String> keyStores() {
                return kept.keyStores();
            }

            @Override
            public TableView view() {
                return kept.view();
            }

            @Override
            public long historyMs() {
                return kept.historyMs();
            }
        };
    }

    /** A table of windows. */
    static TableOrigin windowed(TableView view, TableRequirements demand, WindowCut windows) {
        return new TableOrigin() {
            @Override
            public boolean sendOldValues(boolean isForced) {
                demand.requireOldValues();
                return true;
            }

            @Override
            public void sendEachChange() {
                demand.requireEachChange();
            }

            @Override
            public List<String> keyStores() {
                return view.stores();
            }

            @Override
            public TableView view() {
                return view;
            }

            @Override
            public boolean hasFinalRows() {
                return windows instanceof WindowCut.Fixed fixed && fixed.isFinal();
            }

            @Override
            public @Nullable WindowCut windows() {
                return windows;
            }
        };
    }

    /** A table whose values are made of those of the one above. */
    static TableOrigin mapped(
            TableOrigin above,
            BiFunction<@Nullable Object, Object, @Nullable Object> mapper,
            TableRequirements demand) {
        return new TableOrigin() {
            @Override
            public boolean sendOldValues(boolean isForced) {
                boolean isSent = above.sendOldValues(isForced);
                if (isSent) {
                    demand.requireOldValues();
                }
                return isSent;
            }

            @Override
            public void sendEachChange() {
                above.sendEachChange();
            }

            @Override
            public List<String> keyStores() {
                return above.keyStores();
            }

            @Override
            public TableView view() {
                return above.view().mapped(mapper);
            }

            @Override
            public long historyMs() {
                return above.historyMs();
            }

            @Override
            public @Nullable WindowCut windows() {
                return above.windows();
            }
        };
    }

    /** A table whose values are made of those of the one above by something that each task has. */
    static TableOrigin transformed(
            TableOrigin above,
            Function<OperatorContext, ValueTransform> maker,
            List<String> stores,
            TableRequirements demand) {
        return new TableOrigin() {
            @Override
            public boolean sendOldValues(boolean isForced) {
                boolean isSent = above.sendOldValues(isForced);
                if (isSent) {
                    demand.requireOldValues();
                }
                return isSent;
            }

            @Override
            public void sendEachChange() {
                above.sendEachChange();
            }

            @Override
            public List<String> keyStores() {
                return above.keyStores();
            }

            @Override
            public TableView view() {
                return TableTransform.view(above.view(), maker, stores);
            }

            @Override
            public long historyMs() {
                return above.historyMs();
            }

            @Override
            public @Nullable WindowCut windows() {
                return above.windows();
            }
        };
    }

    /** A table of what two others have for the same keys. */
    static TableOrigin joined(
            TableOrigin left, TableOrigin right, TableTableJoin.Join join, TableRequirements demand, boolean isStored) {
        return new TableOrigin() {
            @Override
            public boolean sendOldValues(boolean isForced) {
                left.sendOldValues(true);
                right.sendOldValues(true);
                if (!isStored) {
                    // An old value is joined again with what the other side has now, which must have been forwarded.
                    sendEachChange();
                }
                demand.requireOldValues();
                return true;
            }

            @Override
            public void sendEachChange() {
                left.sendEachChange();
                right.sendEachChange();
            }

            @Override
            public List<String> keyStores() {
                return both(left.keyStores(), right.keyStores());
            }

            @Override
            public TableView view() {
                return TableTableJoin.view(left.view(), right.view(), join);
            }

            @Override
            public @Nullable WindowCut windows() {
                WindowCut one = left.windows();
                WindowCut other = right.windows();
                return one == null || (other != null && other.openMs() > one.openMs()) ? other : one;
            }
        };
    }

    /** A table that is read: kept when it has a name to be asked by, or as soon as somebody needs it. */
    static TableOrigin source(Graph graph, String node, StoredTable table, TableRequirements demand) {
        return new TableOrigin() {
            private void keep() {
                if (!demand.isStoreRequired()) {
                    demand.requireStore();
                    table.addTo(graph, node);
                }
            }

            @Override
            public boolean sendOldValues(boolean isForced) {
                if (!isForced && !demand.isStoreRequired()) {
                    return false;
                }
                keep();
                demand.requireOldValues();
                return true;
            }

            @Override
            public void sendEachChange() {
                demand.requireEachChange();
            }

            @Override
            public List<String> keyStores() {
                return demand.isStoreRequired() ? List.of(table.kept().name()) : List.of();
            }

            @Override
            public TableView view() {
                keep();
                return TableView.ofStore(table.kept());
            }

            @Override
            public long historyMs() {
                return historyMsOf(table.shape());
            }
        };
    }

    private static long historyMsOf(StoreShape shape) {
        return shape.kind() == StoreShape.Kind.VERSIONED ? shape.retentionMs() : NO_VERSIONS;
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
