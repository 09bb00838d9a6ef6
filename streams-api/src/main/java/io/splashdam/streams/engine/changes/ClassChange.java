package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.changes.ClassShapes.Kind;
import io.splashdam.streams.engine.changes.ClassShapes.Member;
import io.splashdam.streams.engine.changes.ClassShapes.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds out why the present classes cannot read the values that an earlier version has stored
 * (docs/internals/design/serialization.md). Used once.
 */
final class ClassChange {
    /** Each of these types can read those before it. */
    private static final List<List<String>> WIDENINGS = List.of(
            List.of("Byte", "Short", "Integer", "Long", "Double", "BigDecimal"),
            List.of("Byte", "Short", "Integer", "Long", "BigInteger", "BigDecimal"),
            List.of("Byte", "Short", "Float", "Double", "BigDecimal"),
            List.of("Instant", "OffsetDateTime", "ZonedDateTime"),
            List.of("LocalDate", "LocalDateTime"));

    private final ClassShapes earlier;
    private final ClassShapes last;
    private final PresentClasses present;
    private final Set<List<Shape>> compared = new HashSet<>();
    private final List<String> reasons = new ArrayList<>();

    private ClassChange(ClassShapes earlier, ClassShapes last, PresentClasses present) {
        this.earlier = earlier;
        this.last = last;
        this.present = present;
    }

    /**
     * Returns sentences for the tag of each class whose values would fail or lose data.
     *
     * @param last the classes of the last run. A field that they no longer read has been removed, and not renamed
     */
    static Map<String, List<String>> reasons(ClassShapes earlier, ClassShapes last, PresentClasses present) {
        Map<String, List<String>> byTag = new TreeMap<>();
        earlier.roots().forEach((tag, before) -> {
            var change = new ClassChange(earlier, last, present);
            Shape now = present.shapes().roots().get(tag);
            if (now != null) {
                change.compare(now.label(), before, now);
            }
            if (!change.reasons.isEmpty()) {
                byTag.put(tag, change.reasons);
            }
        });
        return byTag;
    }

    private void compare(String place, Shape before, Shape now) {
        if (before.kind() == Kind.CUSTOM || now.kind() == Kind.CUSTOM || now.kind() == Kind.ANY) {
            return;
        }
        if (!canRead(before, now)) {
            reasons.add(place + " has changed from " + before.label() + " to " + now.label()
                    + ". Restore its type, and add a field for the new one.");
        } else if (now.kind() == Kind.LIST || now.kind() == Kind.MAP) {
            for (int i = 0; i < now.components().size(); i++) {
                compare(
                        "The content of " + place,
                        before.components().get(i),
                        now.components().get(i));
            }
        } else if (before.kind() == now.kind() && compared.add(List.of(before, now))) {
            compareMembers(before, now);
        }
    }

    private static boolean canRead(Shape before, Shape now) {
        boolean wasScalar = before.kind() == Kind.PRIMITIVE || before.kind() == Kind.SCALAR;
        return switch (now.kind()) {
            case PRIMITIVE -> before.kind() == Kind.PRIMITIVE && isWider(before.name(), now.name());
            case SCALAR ->
                now.name().equals("String")
                        ? wasScalar || before.kind() == Kind.ENUM
                        : wasScalar && isWider(before.name(), now.name());
            default -> before.kind() == now.kind();
        };
    }

    private static boolean isWider(String before, String now) {
        return before.equals(now)
                || WIDENINGS.stream()
                        .anyMatch(types -> types.contains(before) && types.indexOf(before) < types.indexOf(now));
    }

    private void compareMembers(Shape before, Shape now) {
        List<Member> members = present.shapes().membersOf(now);
        List<Member> added = new ArrayList<>(members);
        List<String> removed = new ArrayList<>();
        for (Member old : earlier.membersOf(before)) {
            Optional<Member> same = members.stream()
                    .filter(each -> each.names().contains(old.name()))
                    .findFirst();
            if (same.isPresent()) {
                added.remove(same.get());
                compare(
                        now.label() + "." + same.get().name(),
                        old.shape(),
                        same.get().shape());
            } else {
                removed.add(old.name());
            }
        }
        if (now.kind() == Kind.OBJECT) {
            removed.removeIf(name -> !isReadByLast(before, name));
            checkFields(now, removed, added);
        } else if (!removed.isEmpty()) {
            reasons.add(now.label() + " no longer has " + String.join(", ", removed) + ". Declare it again.");
        }
    }

    private boolean isReadByLast(Shape owner, String field) {
        return !last.classes().containsKey(owner.name())
                || last.membersOf(owner).stream()
                        .anyMatch(member -> member.names().contains(field));
    }

    private void checkFields(Shape owner, List<String> removed, List<Member> added) {
        if (!removed.isEmpty() && !added.isEmpty()) {
            reasons.add(owner.label() + " has lost " + String.join(", ", removed) + " and gained "
                    + String.join(", ", added.stream().map(Member::name).toList())
                    + ". If a field was renamed, add @JsonAlias with its old name, or it loses its values.");
        }
        for (Member field : added) {
            if (present.requires(owner, present.shapes().membersOf(owner).indexOf(field))) {
                reasons.add(owner.label() + " cannot be created without its new field " + field.name()
                        + ". Let its constructor replace null or 0 with an initial value.");
            }
        }
    }
}
