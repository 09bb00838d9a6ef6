package io.splashdam.connect.internal.file.data;

import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Holds the files that were selected at one time.
 *
 * @param isByArrival true if the files are read in the order of their modification times instead of their paths
 * @param listedMs when the listing began
 * @param quietMs for how long no file has been added or removed, at least
 * @param unfinishedJobs names the folders of a mirror that Spark or Hadoop is still writing
 */
record FileListing(
        SortedMap<String, DataFile> byName,
        boolean isByArrival,
        long listedMs,
        long quietMs,
        List<String> unfinishedJobs) {
    private static final int MAX_NAMED_FILES = 3;
    private static final List<String> UNITS = List.of("kB", "MB", "GB", "TB");

    /** Returns the files in the order in which they are read. */
    Collection<DataFile> files() {
        return isByArrival
                ? byName.values().stream()
                        .sorted(Comparator.comparingLong(file -> file.stamp().writtenNs()))
                        .toList()
                : byName.values();
    }

    DataFile get(String name) {
        return Objects.requireNonNull(byName.get(name));
    }

    /** Fails if the files of a mirror are known to be incomplete. */
    void expectNoUnfinishedJob() throws IOException {
        if (!unfinishedJobs.isEmpty()) {
            throw new IOException(String.join(", and ", unfinishedJobs)
                    + "; run again when the job has ended, or repeat the job if it has failed");
        }
    }

    /** Returns a text such as {@code 3 files with 1.2 MB}. */
    String describe() {
        long bytes = files().stream().mapToLong(DataFile::size).sum();
        return byName.size() + (byName.size() == 1 ? " file with " : " files with ") + describeSize(bytes);
    }

    private static String describeSize(long bytes) {
        String text = bytes + " bytes";
        double size = bytes;
        for (int unit = 0; unit < UNITS.size() && size >= 1000; unit++) {
            size /= 1000;
            text = String.format(Locale.ROOT, "%.1f %s", size, UNITS.get(unit));
        }
        return text;
    }

    /** Returns a sentence such as {@code a.csv and b.csv were edited}, or an empty list if there are no names. */
    static List<String> sentence(Collection<String> names, String singular, String plural) {
        List<String> all = List.copyOf(names);
        if (all.size() <= 1) {
            return all.stream().map(name -> name + " " + singular).toList();
        }
        int first = Math.min(all.size() - 1, MAX_NAMED_FILES);
        String last = all.size() == first + 1 ? all.get(first) : (all.size() - first) + " other files";
        return List.of(String.join(", ", all.subList(0, first)) + " and " + last + " " + plural);
    }
}
