package io.splashdam.app.stopped;

import io.splashdam.broker.backup.Backup;
import io.splashdam.broker.backup.remote.BackedUpTopic;
import io.splashdam.broker.log.directory.DirectoryFormat;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.storage.Location;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Checks the format of a data directory for the commands that use its files without a broker. */
public final class DataFormat {
    private DataFormat() {}

    /** Does the same as {@link #check} for a backup. */
    public static void checkBackup(Location backup) {
        try {
            DirectoryFormat.check(BackedUpTopic.load(backup, List.of(Backup.IDENTITY), new MemoryDisk()));
        } catch (DirectoryUnusableException e) {
            throw new CommandFailure(ExitCode.FAILED, backup + ": " + e.getMessage(), "");
        } catch (IOException e) {
            // The copy reports this.
        }
    }

    /** Fails if a newer release has written the directory. The directory need not exist. */
    public static void check(Path data) {
        try (FileDisk disk = new FileDisk(data)) {
            DirectoryFormat.check(disk);
        } catch (DirectoryUnusableException e) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(e.getMessage()), "");
        } catch (IOException e) {
            throw CommandFailure.unreadable(data, e, "check the permissions of its files");
        }
    }
}
