package io.splashdam.server.wire;

import java.lang.reflect.InvocationTargetException;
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

    private record Getters(@Nullable Method errorCode, List<Method> lists) {
        static Getters of(Class<?> type) {
            Method errorCode = null;
            List<Method> lists = new ArrayList<>();
            for (Method method : type.getDeclaredMethods()) {
                if (method.getParameterCount() != 0 || method.isSynthetic()) {
                    continue;
                }
                if (method.getName().equals("errorCode") && method.getReturnType() == short.class) {
                    errorCode = method;
                } else if (Collection.class.isAssignableFrom(method.getReturnType())
                        && !method.getName().equals("unknownTaggedFields")) {
                    lists.add(method);
                }
            }
            return new Getters(errorCode, lists);
        }
    }

    /** Calls {@code visitor} for each error in {@code response}. */
    public static void visit(ApiMessage response, Visitor visitor) {
        try {
            visitAll(response, visitor);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("Expected getters of " + response.getClass() + " that can be called", e);
        }
    }

    private static void visitAll(Message message, Visitor visitor)
            throws IllegalAccessException, InvocationTargetException {
        Getters getters = GETTERS.get(message.getClass());
        Method errorCode = getters.errorCode();
        if (errorCode != null) {
            short code = (short) errorCode.invoke(message);
            if (code != 0) {
                visitor.onError(code);
            }
        }
        for (Method list : getters.lists()) {
            if (list.invoke(message) instanceof Collection<?> elements) {
                for (Object element : elements) {
                    if (!(element instanceof Message part)) {
                        // A list of numbers or strings contains no errors.
                        break;
                    }
                    visitAll(part, visitor);
                }
            }
        }
    }
}
