package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.processor.TaskId;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes and reads the fields of the user data that members exchange with the leader of their group. */
final class UserData {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    UserData(short version) {
        bytes.writeBytes(ByteBuffer.allocate(Short.BYTES).putShort(version).array());
    }

    UserData flag(boolean isSet) {
        bytes.write(isSet ? 1 : 0);
        return this;
    }

    UserData int32(int value) {
        bytes.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
        return this;
    }

    UserData int64(long value) {
        bytes.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
        return this;
    }

    /** Writes {@code length │ UTF-8}. */
    UserData text(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        int32(encoded.length);
        bytes.writeBytes(encoded);
        return this;
    }

    /** Writes {@code count │ (sub-topology │ partition)…}. */
    UserData tasks(Set<TaskId> tasks) {
        int32(tasks.size());
        tasks.forEach(task -> int32(task.subtopology()).int32(task.partition()));
        return this;
    }

    /** Writes {@code count │ (sub-topology │ partition │ position)…}. */
    UserData positions(Map<TaskId, Long> positions) {
        int32(positions.size());
        positions.forEach((task, position) ->
                int32(task.subtopology()).int32(task.partition()).int64(position));
        return this;
    }

    ByteBuffer buffer() {
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    /**
     * Returns a view of the fields after the version. Versions below {@code oldestVersion} were never released. Newer
     * versions only append fields, because any other change requires another name of the protocol.
     */
    static ByteBuffer fieldsOf(ByteBuffer encoded, short oldestVersion) {
        ByteBuffer fields = encoded.duplicate();
        short version = fields.getShort();
        if (version < oldestVersion) {
            throw new StreamsException("Another member of the group sent user data of version " + version
                    + ", but the oldest supported version is " + oldestVersion + ". Stop the older instances.");
        }
        return fields;
    }

    static String readText(ByteBuffer from) {
        byte[] encoded = new byte[from.getInt()];
        from.get(encoded);
        return new String(encoded, StandardCharsets.UTF_8);
    }

    static Set<TaskId> readTasks(ByteBuffer from) {
        Set<TaskId> tasks = new TreeSet<>();
        for (int left = from.getInt(); left > 0; left--) {
            tasks.add(new TaskId(from.getInt(), from.getInt()));
        }
        return tasks;
    }

    static Map<TaskId, Long> readPositions(ByteBuffer from) {
        Map<TaskId, Long> positions = new TreeMap<>();
        for (int left = from.getInt(); left > 0; left--) {
            positions.put(new TaskId(from.getInt(), from.getInt()), from.getLong());
        }
        return positions;
    }
}
