package io.splashdam.connect.internal.migration;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.migration.SourceMigration;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the offsets of the sources that can be read again. The offsets of the other sources have not changed. It keeps no state. */
public final class FormerOffsets implements SourceMigration {
    @Override
    public Optional<Migrated> migrate(SourceConnector source, SourceConnector.Context former, boolean hasWholeHistory)
            throws IOException {
        return switch (source) {
            case DataFiles files -> FormerFileOffsets.migrate(files, former, hasWholeHistory);
            case JdbcSource _, JdbcTableSource _ -> Optional.of(withWriter(former.offsets()));
            default -> Optional.empty();
        };
    }

    private static Migrated withWriter(Map<String, String> former) {
        String writer = new WriterId(Map.of()).id();
        Map<String, String> offsets = new HashMap<>(former);
        offsets.put(WriterId.KEY, writer);
        return new Migrated(offsets, writer, Set.of(), true, false);
    }
}
