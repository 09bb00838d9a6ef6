package io.splashdam.perf.compare.features;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Writes the output of a baseline. */
final class DurableFile {
    private DurableFile() {}

    /** Writes the lines of a file. */
    interface Content {
        void writeTo(BufferedWriter out) throws Exception;
    }

    static void write(Path file, Content content) throws Exception {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            content.writeTo(out);
        }
        force(file);
    }

    static void force(Path file) throws IOException {
        try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
            written.force(true);
        }
    }
}
