package io.splashdam.streams.engine.plan;

import io.splashdam.streams.GroupProtocol;
import io.splashdam.streams.processor.assignment.AssignmentConfigs;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings that determine how the instances of an application share its tasks.
 *
 * @param assignor creates the assignor of {@code task.assignor.class}, or is null for the default
 * @param tags the settings that begin with {@code client.tag.}, without that prefix
 */
public record MemberSettings(
        GroupProtocol protocol,
        AssignmentConfigs assignment,
        @Nullable Supplier<TaskAssignor> assignor,
        Map<String, String> tags) {}
