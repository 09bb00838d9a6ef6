package io.splashdam.pipeline.internal.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.storage.PrivateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.Objects;
import org.slf4j.Logger;

/**
 * Keeps one {@link SlotTable} between two runs, so that a run need not read a whole topic again. The table is only a cache: it is
 * missing after a kill, on another machine, and after any failure of its files. Immutable.
 *
 * <p>The name of the file is a digest of a label, which says what the table has been derived from. A table that is in use has
 * another name, so no other process gets it, and a crash leaves nothing that looks valid.
 */
public record IndexDirectory(Path path) {
    private static final Logger log = EscapingLogger.of(IndexDirectory.class);

    public boolean has(String label) {
        return Files.exists(fileOf(label));
    }

    /** Gives an empty table the content that has been kept with a label, until {@link #keep}. Returns false if there is none. */
    public boolean take(String label, SlotTable empty) {
        Path kept = fileOf(label);
        if (!Files.exists(kept)) {
            return false;
        }
        try {
            Path taken = TableMemory.newFileIn(path);
            empty.open(Files.move(kept, taken, StandardCopyOption.ATOMIC_MOVE));
            return true;
        } catch (IOException e) {
            log.debug("The index {} is built again", kept, e);
            return false;
        }
    }

    /** Deletes all earlier tables, and lets an empty table take their place. */
    public void create(SlotTable empty) {
        try {
            PrivateDirectory.create(Objects.requireNonNull(path.getParent()));
            try (DirectoryStream<Path> files = Files.newDirectoryStream(PrivateDirectory.create(path))) {
                for (Path file : files) {
                    Files.deleteIfExists(file);
                }
            }
            empty.placeIn(path);
        } catch (IOException e) {
            log.debug("The directory {} cannot have an index", path, e);
        }
    }

    /** Closes a table of this directory, and keeps it for a later {@link #take}. */
    public void keep(String label, SlotTable table) {
        try {
            table.saveAs(fileOf(label));
        } catch (IOException | UncheckedIOException e) {
            log.warn("The index in {} cannot be kept, so the next start reads its topic again: {}", path, e.toString());
        }
    }

    private Path fileOf(String label) {
        Digest digest = new Digester().add(label.getBytes(UTF_8)).finish();
        return path.resolve(
                HexFormat.of().toHexDigits(digest.high()) + HexFormat.of().toHexDigits(digest.low()));
    }
}
