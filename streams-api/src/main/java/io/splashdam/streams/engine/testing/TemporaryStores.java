package io.splashdam.streams.engine.testing;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.engine.restore.StoreOpener;
import io.splashdam.streams.engine.stores.own.FileTrees;
import io.splashdam.streams.processor.TaskId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the built-in stores of the test driver on the heap, and all files in a temporary directory. Owned by the test's
 * thread.
 */
public abstract class TemporaryStores implements StoreOpener {
    private @Nullable Path root;

    @Override
    public StateBackend open(TaskId task, List<StoreSpec> specs) {
        return new MemoryBackend(specs.size());
    }

    @Override
    public Path directory(TaskId task) {
        try {
            if (root == null) {
                root = Files.createTempDirectory("topology-test-driver");
            }
            return root.resolve(task.toString());
        } catch (IOException e) {
            throw new UncheckedIOException("The test driver cannot create a temporary directory", e);
        }
    }

    @Override
    public boolean isTemporary() {
        return true;
    }

    /** Deletes all files. The stores must have been closed. */
    public void deleteFiles() {
        try {
            if (root != null) {
                FileTrees.delete(root);
                root = null;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The test driver cannot delete " + root, e);
        }
    }
}
