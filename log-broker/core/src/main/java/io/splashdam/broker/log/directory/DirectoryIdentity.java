package io.splashdam.broker.log.directory;

import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.journal.JournalScan;
import io.splashdam.broker.migration.DirectoryMigration;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code splashdam.properties}: the cluster and node that own a data directory, and its format. It is written
 * before all other files.
 */
record DirectoryIdentity(String clusterId, int nodeId, long journalId, boolean isReplicated) {
    static final String FILE = "splashdam.properties";

    private static final Logger log = LoggerFactory.getLogger(DirectoryIdentity.class);

    /** A file that Apache Kafka writes to each of its data directories. */
    private static final String OF_KAFKA = "meta.properties";

    /**
     * Rejects a data directory of Apache Kafka, which could not start any more if it contained our files. Called before
     * anything is written.
     */
    static void rejectKafkaDirectory(Disk disk) throws DirectoryUnusableException {
        if (disk.exists(OF_KAFKA) && !disk.exists(FILE)) {
            throw new DirectoryUnusableException("data=" + disk + " holds data of Apache Kafka (" + OF_KAFKA
                    + "), which cannot be read here and has been left as it is: choose another directory");
        }
    }

    /** Reads and migrates the file, or creates it if the directory is new. A node of a cluster also rebuilds a damaged one. */
    static DirectoryIdentity of(Disk disk, LogDirectoryConfig config, RandomGenerator random) throws IOException {
        ByteBuffer bytes = LogFiles.read(disk, FILE);
        String text = StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
        boolean isIntact = CheckedText.decode(bytes) != null;
        if (isIntact || !text.isEmpty() && !config.isReplicated()) {
            DirectoryIdentity stored = read(disk, text, config);
            if (!isIntact) {
                throw damaged("the checksum does not match");
            }
            DirectoryMigration.raise(disk, FILE);
            return config.isReplicated() && !stored.isReplicated
                    ? stored.replicated().write(disk)
                    : stored;
        }
        if (disk.exists(CheckpointFile.PATH)) {
            if (!config.isReplicated()) {
                throw damaged("the directory contains data, but this file is missing");
            }
            log.warn("Rebuilding the file {}: it is missing or damaged", FILE);
        }
        String clusterId = config.clusterId();
        if (clusterId == null) {
            clusterId = PartitionMetadata.encode(new UUID(random.nextLong(), random.nextLong()));
        }
        long journalId = JournalScan.findJournalId(disk, random.nextLong());
        return new DirectoryIdentity(clusterId, config.nodeId(), journalId, config.isReplicated()).write(disk);
    }

    private static CorruptLogException damaged(String what) {
        return new CorruptLogException(FILE, 0, what + ". Restore the file from a backup");
    }

    private DirectoryIdentity replicated() {
        return new DirectoryIdentity(clusterId, nodeId, journalId, true);
    }

    /** Replaces the file, and returns this object. */
    private DirectoryIdentity write(Disk disk) throws IOException {
        LogFiles.replace(disk, FILE, CheckedText.encode(text()));
        disk.forceDirectory("");
        return this;
    }

    private String text() {
        return "# Identifies the owner of this data directory. Do not edit.\n"
                + "format.version=" + FormatVersion.DATA_DIRECTORY.current() + "\ncluster.id=" + clusterId
                + "\nnode.id=" + nodeId + "\njournal.id=" + journalId + "\n"
                + (isReplicated ? "replicated=true\n" : "");
    }

    private static DirectoryIdentity read(Disk disk, String text, LogDirectoryConfig config) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        DirectoryFormat.check(disk, String.valueOf(number(properties, DirectoryFormat.KEY)));
        int nodeId = (int) number(properties, "node.id");
        if (nodeId != config.nodeId()) {
            throw new DirectoryUnusableException("data=" + disk + " belongs to node.id=" + nodeId
                    + ", but this is node.id=" + config.nodeId() + ": choose that node id, or another directory");
        }
        String clusterId = require(properties, "cluster.id");
        String expected = config.clusterId();
        if (expected != null && !expected.equals(clusterId)) {
            throw new DirectoryUnusableException("data=" + disk + " belongs to cluster.id=" + clusterId
                    + ", but this is cluster.id=" + expected + ": choose another directory");
        }
        boolean isReplicated = Boolean.parseBoolean(properties.getProperty("replicated"));
        if (isReplicated && !config.isReplicated()) {
            // A single node would not know the topics, and would delete a log when a topic of that name is created.
            throw new DirectoryUnusableException("data=" + disk + " holds replicas of cluster.id=" + clusterId
                    + ", which a single node cannot serve: choose another directory");
        }
        return new DirectoryIdentity(clusterId, nodeId, number(properties, "journal.id"), isReplicated);
    }

    private static long number(Properties properties, String key) throws CorruptLogException {
        String value = require(properties, key);
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw damaged("expected a number for " + key + ", but found " + value);
        }
    }

    private static String require(Properties properties, String key) throws CorruptLogException {
        @Nullable String value = properties.getProperty(key);
        if (value == null) {
            throw damaged("expected the key " + key + ", but it is missing");
        }
        return value;
    }
}
