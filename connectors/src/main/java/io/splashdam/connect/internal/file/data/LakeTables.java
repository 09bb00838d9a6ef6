package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.UnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the files of a table that has a log of its valid files. Its folder also has files whose rows are superseded, or were
 * never committed. Owned by one thread.
 */
final class LakeTables {
    private static final String ICEBERG = "metadata";

    /** The owner of each folder that holds such a log. */
    private static final Map<String, String> OWNERS = Map.ofEntries(
            Map.entry("_delta_log", "Delta Lake"),
            Map.entry("_spark_metadata", "Spark's streaming sink"),
            Map.entry(".hoodie", "Apache Hudi"),
            Map.entry(ICEBERG, "Apache Iceberg"));

    private static final Pattern VERSION_OF_ICEBERG =
            Pattern.compile("(v\\d+|\\d+-[0-9a-f-]{36})(\\.gz)?\\.metadata\\.json(\\.gz)?");

    private final Location start;

    /** The entries that only have the name of a log, such as an ordinary folder {@code metadata}. */
    private final Set<String> ordinary = new HashSet<>();

    /** The logs above the start. They are searched once, because each request to a bucket costs money. */
    private @Nullable List<Location> outerLogs;

    LakeTables(Location start) {
        this.start = start;
    }

    /**
     * Returns normally if no selected file belongs to such a table.
     *
     * @param entries all files and folders that were found below the start
     */
    void expectNone(List<Location> entries, List<Location> selected) throws IOException {
        if (selected.isEmpty()) {
            return;
        }
        if (outerLogs == null) {
            outerLogs = findOuterLogs();
        }
        if (!outerLogs.isEmpty()) {
            throw refusal(outerLogs.getFirst());
        }
        for (Location entry : entries) {
            if (!OWNERS.containsKey(entry.name()) || ordinary.contains(entry.normalized())) {
                continue;
            }
            if (!isLog(entry)) {
                ordinary.add(entry.normalized());
            } else if (hasFileBeside(entry, selected)) {
                throw refusal(entry);
            }
        }
    }

    /** The start may be a partition of a table, or the folder {@code data} of Iceberg. */
    private List<Location> findOuterLogs() throws IOException {
        List<Location> logs = new ArrayList<>();
        Location folder = start;
        try {
            while ((folder.name().contains("=") || folder.name().equals("data")) && !folder.equals(folder.parent())) {
                folder = folder.parent();
                for (String name : OWNERS.keySet()) {
                    if (isLog(folder.resolve(name))) {
                        logs.add(folder.resolve(name));
                    }
                }
            }
        } catch (UnavailableException e) {
            throw e;
        } catch (IOException e) {
            // A user needs no permission for the folders above the files.
        }
        return logs;
    }

    private static boolean hasFileBeside(Location log, List<Location> selected) throws IOException {
        for (Location path : selected) {
            if (path.relativeTo(log.parent()) != null && path.relativeTo(log) == null && path.isFile()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isLog(Location folder) throws IOException {
        return folder.isFolder()
                && (!folder.name().equals(ICEBERG)
                        || folder.list().stream()
                                .anyMatch(file ->
                                        VERSION_OF_ICEBERG.matcher(file.name()).matches()));
    }

    private static IOException refusal(Location log) {
        return new IOException(log + " shows that these files are a table of "
                + Objects.requireNonNull(OWNERS.get(log.name()))
                + ", so they can have rows that are superseded or not committed; export the table to another folder, for"
                + " example as Parquet with Spark or DuckDB, and read that folder");
    }
}
