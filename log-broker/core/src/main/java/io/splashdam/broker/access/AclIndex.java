package io.splashdam.broker.access;

import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations that a set of ACLs allows. A decision takes one lookup for each distinct length of a prefix, regardless of the
 * number of ACLs. Immutable.
 */
final class AclIndex {
    static final int EVERY_OPERATION = -1;
    private static final String EVERY_USER = "User:*";

    private final Set<Acl> acls;
    private final boolean allowsWithoutAcl;
    private final Map<Key, Map<String, List<Rule>>> byPatternAndPrincipal = new HashMap<>();
    private final Map<String, List<Acl>> byPrincipal = new HashMap<>();
    private final int[] prefixLengths;

    private record Key(ResourceType type, String name, boolean isPrefixed) {}

    private record Rule(Acl acl, @Nullable AddressRange range) {
        boolean appliesTo(InetAddress address) {
            return range != null
                    ? range.contains(address)
                    : acl.host().equals(Acl.WILDCARD) || acl.host().equals(address.getHostAddress());
        }
    }

    AclIndex(Set<Acl> acls, boolean allowsWithoutAcl) {
        this.acls = acls;
        this.allowsWithoutAcl = allowsWithoutAcl;
        for (Acl acl : acls) {
            var rules = byPatternAndPrincipal.computeIfAbsent(
                    new Key(acl.type(), acl.name(), acl.isPrefixed()), key -> new HashMap<>());
            rules.computeIfAbsent(acl.principal(), principal -> new ArrayList<>())
                    .add(new Rule(acl, AddressRange.parse(acl.host())));
            byPrincipal
                    .computeIfAbsent(acl.principal(), principal -> new ArrayList<>())
                    .add(acl);
        }
        prefixLengths = acls.stream()
                .filter(Acl::isPrefixed)
                .mapToInt(acl -> acl.name().length())
                .distinct()
                .sorted()
                .toArray();
    }

    @SuppressWarnings("ReferenceEquality")
    boolean isOf(Set<Acl> other) {
        return acls == other;
    }

    /** Returns the bits of the allowed operations. */
    int operations(Caller caller, ResourceType type, String name) {
        Matches matches = new Matches(caller);
        matches.add(new Key(type, name, false));
        matches.add(new Key(type, Acl.WILDCARD, false));
        for (int i = 0; i < prefixLengths.length && prefixLengths[i] <= name.length(); i++) {
            matches.add(new Key(type, name.substring(0, prefixLengths[i]), true));
        }
        return !matches.hasAcl && allowsWithoutAcl ? EVERY_OPERATION : matches.allowed & ~matches.denied;
    }

    /** Returns whether the caller could write to some topic, whether that exists or not (KIP-679). */
    boolean allowsWritingAnyTopic(Caller caller) {
        // No topic name contains this character, so it stands for the names that have no ACLs of their own.
        String other = "\0";
        Stream<String> granted = Stream.of(caller.principal(), EVERY_USER)
                .flatMap(principal -> byPrincipal.getOrDefault(principal, List.of()).stream())
                .filter(acl -> acl.isAllowed() && acl.type() == ResourceType.TOPIC)
                .map(acl -> acl.isPrefixed() ? acl.name() + other : acl.name());
        return Stream.concat(Stream.of(other), granted)
                .anyMatch(name -> (operations(caller, ResourceType.TOPIC, name) & AclOperation.WRITE.bit()) != 0);
    }

    /** Collects the ACLs of one resource. */
    private final class Matches {
        private final Caller caller;
        private boolean hasAcl;
        private int allowed;
        private int denied;

        Matches(Caller caller) {
            this.caller = caller;
        }

        void add(Key key) {
            Map<String, List<Rule>> rules = byPatternAndPrincipal.get(key);
            if (rules != null) {
                hasAcl = true;
                add(rules.getOrDefault(caller.principal(), List.of()));
                add(rules.getOrDefault(EVERY_USER, List.of()));
            }
        }

        private void add(List<Rule> rules) {
            for (Rule rule : rules) {
                if (!rule.appliesTo(caller.address())) {
                    continue;
                }
                AclOperation operation = rule.acl().operation();
                int bits = operation == AclOperation.ALL ? EVERY_OPERATION : operation.bit();
                if (rule.acl().isAllowed()) {
                    allowed |= bits | impliedBy(operation);
                } else {
                    denied |= bits;
                }
            }
        }
    }

    private static int impliedBy(AclOperation allowed) {
        return switch (allowed) {
            case READ, WRITE, DELETE, ALTER -> AclOperation.DESCRIBE.bit();
            case ALTER_CONFIGS -> AclOperation.DESCRIBE_CONFIGS.bit();
            default -> 0;
        };
    }
}
