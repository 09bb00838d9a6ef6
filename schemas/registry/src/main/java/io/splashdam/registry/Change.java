package io.splashdam.registry;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes a change of the {@link Catalog}. The names of these records' components are the format of the log. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
@JsonSubTypes({
    @JsonSubTypes.Type(name = "register", value = Change.Register.class),
    @JsonSubTypes.Type(name = "delete", value = Change.Delete.class),
    @JsonSubTypes.Type(name = "configure", value = Change.Configure.class)
})
sealed interface Change {
    String subject();

    /** Adds a version. It repeats a known schema, so that it does not depend on an earlier record. */
    record Register(String subject, int version, Schema schema) implements Change {}

    record Delete(String subject, List<Integer> versions, boolean permanent) implements Change {}

    /** Replaces the settings of a subject, or those of {@link Settings#GLOBAL}. */
    record Configure(String subject, Settings settings) implements Change {}

    /**
     * The value of a record in the log.
     *
     * @param revision the number of changes that the writer has seen. The change applies only if that is still all
     * @param owner the id of the user for whom the memory is counted
     */
    record Entry(long revision, long owner, Change change) {}

    /** Says what a request does: once the change, if there is one, has been applied, the response is sent. */
    record Decision<R>(@Nullable Change change, R response) {}
}
