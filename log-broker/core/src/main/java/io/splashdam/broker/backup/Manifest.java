package io.splashdam.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.backup.BackupException.Reason;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Reads and writes the list of a backup's files, as text. It is written last, so a backup without it is incomplete.
 *
 * <pre>
 *  splashdam-backup VERSION
 *  CRC BYTES PATH              one line per file; CRC-32C in hexadecimal
 *  end CRC                     of all lines before
 * </pre>
 */
public record Manifest(List<BackupFile> files) {
    public static final String NAME = "manifest";

    private static final String MAGIC = "splashdam-backup ";
    private static final String END = "end ";
    private static final Pattern LINE = Pattern.compile("[0-9a-f]{1,8} [0-9]{1,18} [^\\x00]+");

    /** Returns the size of all files. */
    public long bytes() {
        return files.stream().mapToLong(BackupFile::bytes).sum();
    }

    /** Writes the file {@code manifest} into {@code directory}. Its bytes are forced to the disk, its name is not. */
    public void write(Path directory) throws IOException {
        DurableFiles.write(directory.resolve(NAME), encode());
    }

    /** Returns the content of the file. */
    public byte[] encode() {
        StringBuilder text = new StringBuilder(MAGIC + FormatVersion.BACKUP.current()).append('\n');
        for (BackupFile file : files) {
            text.append(Integer.toHexString(file.crc())).append(' ').append(file.bytes());
            text.append(' ').append(file.path()).append('\n');
        }
        String sum = crc(text.toString());
        text.append(END).append(sum).append('\n');
        return text.toString().getBytes(UTF_8);
    }

    public static Manifest read(Location directory) throws IOException {
        byte[] content = directory.resolve(NAME).read();
        if (content == null) {
            throw new BackupException(
                    Reason.NOT_FOUND, directory + " is not a complete backup: it has no file '" + NAME + "'");
        }
        return decode(content, directory.toString());
    }

    /** Parses the content of the file. The directory is only used in messages. */
    public static Manifest decode(byte[] content, String directory) throws BackupException {
        String path = directory + "/" + NAME;
        // Invalid UTF-8 is replaced here, and then fails the checksum.
        String text = new String(content, UTF_8);
        int end = text.lastIndexOf(END);
        String header = text.lines().findFirst().orElse("");
        if (!header.matches(MAGIC + "[0-9]+")) {
            throw damaged(path);
        }
        FormatVersion.BACKUP.check(
                directory, header.substring(MAGIC.length()), message -> new BackupException(Reason.FAILED, message));
        if (end < 0 || !text.substring(end).equals(END + crc(text.substring(0, end)) + '\n')) {
            throw damaged(path);
        }
        List<BackupFile> files = new ArrayList<>();
        for (String line : text.substring(header.length() + 1, end).lines().toList()) {
            String[] parts = line.split(" ", 3);
            if (!LINE.matcher(line).matches() || !isInside(Path.of(parts[2]))) {
                throw damaged(path);
            }
            files.add(new BackupFile(parts[2], Long.parseLong(parts[1]), Integer.parseUnsignedInt(parts[0], 16)));
        }
        return new Manifest(files);
    }

    /** Returns false for a path that would make a restore write outside of the data directory. */
    private static boolean isInside(Path file) {
        return file.getRoot() == null && !file.normalize().startsWith("..");
    }

    private static BackupException damaged(String path) {
        return new BackupException(Reason.FAILED, path + " is damaged: use another backup");
    }

    private static String crc(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
