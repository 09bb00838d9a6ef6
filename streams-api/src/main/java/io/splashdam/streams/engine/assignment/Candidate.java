package io.splashdam.streams.engine.assignment;

import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.assignment.ProcessId;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Describes a member as it has joined its group.
 *
 * @param process the id of the process; members of the same process share a disk
 * @param owned the tasks that the member has now
 * @param standby its standby tasks now
 * @param stored the position of each task's stores in its process, as a sum of changelog offsets
 * @param server the {@code application.server} of its process, or an empty text
 * @param tags the client tags of its process
 * @param rack the {@code client.rack} of its process, or an empty text
 */
public record Candidate(
        String id,
        String process,
        Set<TaskId> owned,
        Set<TaskId> standby,
        Map<TaskId, Long> stored,
        String server,
        Map<String, String> tags,
        String rack) {
    /** Creates a member without standbys, address, tags and rack. */
    public Candidate(String id, String process, Set<TaskId> owned, Map<TaskId, Long> stored) {
        this(id, process, owned, Set.of(), stored, "", Map.of(), "");
    }

    /** Returns the id of the process as the API has it. */
    public ProcessId processId() {
        return new ProcessId(UUID.fromString(process));
    }

    /**
     * Returns the number of offsets that the process has to restore for a task. Stores that are ahead of their
     * changelogs are restored completely.
     *
     * @param end the sum of the end offsets of the task's changelogs
     */
    public long lag(TaskId task, long end) {
        long position = stored.getOrDefault(task, 0L);
        return position > end ? end : end - position;
    }
}
