package io.splashdam.server.wire;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Finds the error codes in a response. Generated messages have them at the top, for each topic or for each partition,
 * and have no common interface for them. The getters are therefore found by reflection, once for each class.
 *
 * <p>Not used for Produce and Fetch, which report their errors themselves.
 */
public final class ResponseErrors {
    private static final int MAX_MESSAGE_CHARS = 1_000;

    private static final ClassValue<Getters> GETTERS = new ClassValue<>() {
        @Override
        protected Getters computeValue(Class<?> type) {
            return Getters.of(type);
        }
    };

    private ResponseErrors() {}

    /** Receives the error codes of a response. */
    public interface Visitor {
        /** Called for each error code that is not 0. */
        void onError(short errorCode);
    }

    private record Getters(
            @Nullable Method errorCode, @Nullable Method errorMessage, List<Method> lists) {
        static Getters of(Class<?> type) {
            Method errorCode = null;
            Method errorMessage = null;
            List<Method> lists = new ArrayList<>();
            for (Method method : type.getDeclaredMethods()) {
                if (method.getParameterCount() != 0 || method.isSynthetic()) {
                    continue;
                }
                if (method.getName().equals("errorCode") && method.getReturnType() == short.class) {
                    errorCode = method;
                } else if (method.getName().equals("errorMessage")) {
                    errorMessage = method;
                } else if (Collection.class.isAssignableFrom(method.getReturnType())
                        && !method.getName().equals("unknownTaggedFields")) {
                    lists.add(method);
                }
            }
            return new Getters(errorCode, errorMessage, lists);
        }
    }

    /** Calls {@code visitor} for each error in {@code response}. */
    public static void visit(ApiMessage response, Visitor visitor) {
        forEachPart(response, (part, getters) -> {
            Method errorCode = getters.errorCode();
            short code = errorCode == null ? 0 : (short) errorCode.invoke(part);
            if (code != 0) {
                visitor.onError(code);
            }
        });
    }

    /** Shortens error messages that quote such long names of the request that they cannot be encoded. */
    static void shortenMessages(ApiMessage response) {
        forEachPart(response, (part, getters) -> {
            Method errorMessage = getters.errorMessage();
            if (errorMessage != null
                    && errorMessage.invoke(part) instanceof String text
                    && text.length() > MAX_MESSAGE_CHARS) {
                part.getClass()
                        .getMethod("setErrorMessage", String.class)
                        .invoke(part, text.substring(0, MAX_MESSAGE_CHARS) + "…");
            }
        });
    }

    private interface PartAction {
        void apply(Message part, Getters getters) throws ReflectiveOperationException;
    }

    private static void forEachPart(Message message, PartAction action) {
        Getters getters = GETTERS.get(message.getClass());
        try {
            action.apply(message, getters);
            for (Method list : getters.lists()) {
                if (list.invoke(message) instanceof Collection<?> elements) {
                    for (Object element : elements) {
                        if (!(element instanceof Message part)) {
                            // A list of numbers or strings contains no errors.
                            break;
                        }
                        forEachPart(part, action);
                    }
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Expected getters of " + message.getClass() + " that can be called", e);
        }
    }
}
