package io.splashdam.app.dump;

import java.nio.file.Path;
import java.util.Locale;

/** The types of files in a partition's directory, which are identified by their names. */
enum FileKind {
    SEGMENT(".log"),
    OFFSET_INDEX(".index"),
    TIME_INDEX(".timeindex"),
    TRANSACTION_INDEX(".txnindex"),
    PRODUCER_SNAPSHOT(".snapshot"),
    CHECKPOINT("-checkpoint"),
    PARTITION_METADATA("partition.metadata"),
    OTHER("");

    private final String suffix;

    FileKind(String suffix) {
        this.suffix = suffix;
    }

    static FileKind of(Path file) {
        String name = String.valueOf(file.getFileName());
        for (FileKind kind : values()) {
            boolean isNumbered = kind.ordinal() <= PRODUCER_SNAPSHOT.ordinal();
            if (name.endsWith(kind.suffix) && (!isNumbered || name.matches("\\d{20}" + kind.suffix))) {
                return kind;
            }
        }
        return OTHER;
    }

    /** Returns the base offset in the file's name. Only for files whose name starts with 20 digits. */
    static long baseOffset(Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()).substring(0, 20));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
