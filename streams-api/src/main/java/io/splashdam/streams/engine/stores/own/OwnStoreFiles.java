package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.StateException;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Manages the directory of a store of the application, and the checkpoint that is written when the store has been closed cleanly.
 *
 * <pre>
 *   0_1.stores/name/              the result of stateDir()
 *   0_1.stores/name/.checkpoint   position, inSyncMs, then one line "key value" in hexadecimal for each stored time
 * </pre>
 */
final class OwnStoreFiles {
    private static final HexFormat HEX = HexFormat.of();

    private final StoreEnvironment environment;
    private final String store;

    /**
     * Holds the state of a closed store that the store does not keep itself.
     *
     * @param times the times that operators keep beside the windows of the store, by their keys in the changelog
     */
    record Checkpoint(long position, long inSyncMs, Map<Bytes, byte[]> times) {}

    OwnStoreFiles(StoreEnvironment environment, String store) {
        this.environment = environment;
        this.store = store;
    }

    private Path directory() {
        return environment
                .directory()
                .get()
                .resolveSibling(environment.task() + ".stores")
                .resolve(store);
    }

    private Path checkpoint() {
        return directory().resolve(".checkpoint");
    }

    File stateDir() {
        try {
            return Files.createDirectories(directory()).toFile();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Returns the checkpoint, or null if there is none or it is damaged. */
    @Nullable
    Checkpoint read() {
        try {
            if (!Files.exists(checkpoint())) {
                return null;
            }
            List<String> lines = Files.readAllLines(checkpoint(), StandardCharsets.ISO_8859_1);
            Map<Bytes, byte[]> times = new HashMap<>();
            for (String line : lines.subList(2, lines.size())) {
                int space = line.indexOf(' ');
                times.put(Bytes.wrap(HEX.parseHex(line, 0, space)), HEX.parseHex(line.substring(space + 1)));
            }
            return new Checkpoint(Long.parseLong(lines.get(0)), Long.parseLong(lines.get(1)), times);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return null;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    void write(Checkpoint state) {
        StringBuilder text = new StringBuilder(state.position() + "\n" + state.inSyncMs() + "\n");
        state.times()
                .forEach((key, value) -> text.append(HEX.formatHex(key.get()))
                        .append(' ')
                        .append(HEX.formatHex(value))
                        .append('\n'));
        Path temporary = stateDir().toPath().resolve(".checkpoint.tmp");
        try {
            Files.deleteIfExists(temporary);
            Files.writeString(temporary, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
            Files.move(temporary, checkpoint(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /**
     * Makes the checkpoint invalid, also after a power failure. It is emptied because a directory cannot be forced on
     * all systems.
     */
    void invalidate() {
        if (Files.exists(checkpoint())) {
            try (FileChannel file = FileChannel.open(checkpoint(), StandardOpenOption.WRITE)) {
                file.truncate(0).force(true);
            } catch (IOException e) {
                throw failure(e);
            }
        }
    }

    /** Deletes the checkpoint and all files of the store. */
    void wipe() {
        invalidate();
        try {
            if (Files.exists(directory())) {
                FileTrees.delete(directory());
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private StateException failure(IOException cause) {
        return new StateException(
                "The directory " + directory() + " of store " + store + " cannot be used (" + cause
                        + "); set state.dir to a writable directory",
                cause);
    }
}
