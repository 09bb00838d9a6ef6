package io.splashdam.streams.engine.topology;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Changes the nodes of a {@link TopologyBuilder} after they have been added. It makes no checks. Owned by the thread
 * that builds the topology.
 */
public final class EditableGraph {
    private final Map<String, TopologyNode> nodes;
    private final Map<String, Repartition> repartitions;
    private final Map<String, Set<String>> joined;

    EditableGraph(
            Map<String, TopologyNode> nodes, Map<String, Repartition> repartitions, Map<String, Set<String>> joined) {
        this.nodes = nodes;
        this.repartitions = repartitions;
        this.joined = joined;
    }

    /** Returns a node that exists. */
    public TopologyNode node(String name) {
        TopologyNode node = nodes.get(name);
        if (node == null) {
            throw new IllegalStateException("Expected a node " + name + ", but found none");
        }
        return node;
    }

    /** Returns the parents of a node. Those of the source of a repartition topic are the sinks of that topic. */
    public List<String> upstream(String name) {
        if (!(nodes.get(name) instanceof SourceNode source)) {
            return nodes.containsKey(name) ? node(name).parents() : List.of();
        }
        return nodes.values().stream()
                .filter(other -> other instanceof SinkNode sink
                        && repartitions.containsKey(sink.topic())
                        && source.topics().contains(sink.topic()))
                .map(TopologyNode::name)
                .toList();
    }

    /** Returns the nodes that have this parent. */
    public List<String> childrenOf(String parent) {
        return nodes.keySet().stream()
                .filter(name -> node(name).parents().contains(parent))
                .toList();
    }

    /** Returns the first match among a node and its ancestors, depth first, or null if there is none. */
    public @Nullable String findUpstream(String name, Predicate<String> isWanted) {
        return withAncestors(name).stream().filter(isWanted).findFirst().orElse(null);
    }

    /** Returns a node and all nodes whose records reach it, also through repartition topics, depth first. */
    public Set<String> withAncestors(String name) {
        return addWithAncestors(name, this::upstream, new LinkedHashSet<>());
    }

    /** Returns true if a node, or one before it in the same task, may write one of some stores. */
    public boolean isBehindWriter(String name, List<String> stores) {
        Function<String, List<String>> parents =
                each -> nodes.get(each) instanceof SourceNode ? List.of() : upstream(each);
        return addWithAncestors(name, parents, new LinkedHashSet<>()).stream()
                .anyMatch(each -> nodes.get(each) instanceof ProcessorNode node && node.mayWrite(stores));
    }

    private static Set<String> addWithAncestors(String name, Function<String, List<String>> before, Set<String> found) {
        if (found.add(name)) {
            before.apply(name).forEach(parent -> addWithAncestors(parent, before, found));
        }
        return found;
    }

    /** Replaces the node that has the same name. */
    public void replace(TopologyNode node) {
        nodes.put(node.name(), node);
    }

    /** Removes a node. */
    public void remove(String name) {
        nodes.remove(name);
    }

    /** Removes a repartition topic, but not its nodes. */
    public void removeRepartition(String topic) {
        repartitions.remove(topic);
    }

    /** Replaces one parent of a node. */
    public void replaceParent(String child, String parent, String newParent) {
        TopologyNode node = node(child);
        Set<String> parents = new LinkedHashSet<>(node.parents());
        if (!parents.remove(parent)) {
            return;
        }
        parents.add(newParent);
        List<String> all = List.copyOf(parents);
        if (node instanceof ProcessorNode old) {
            replace(new ProcessorNode(child, all, old.operator(), old.stores()));
        } else if (node instanceof SinkNode old) {
            replace(new SinkNode(
                    child,
                    all,
                    old.topic(),
                    old.keySerde(),
                    old.valueSerde(),
                    old.partitioner(),
                    old.topicExtractor()));
        }
    }

    /** Lets all children of a node, and all joins of its records, read another node. */
    public void redirect(String from, String to) {
        List.copyOf(nodes.keySet()).forEach(child -> replaceParent(child, from, to));
        redirectJoins(from, to);
    }

    /** Replaces the inputs of a join. */
    public void setJoin(String operator, String... inputs) {
        joined.put(operator, new LinkedHashSet<>(List.of(inputs)));
    }

    /** Lets all joins of a node's records refer to another node. */
    public void redirectJoins(String from, String to) {

        for (Set<String> inputs : joined.values()) {
            if (inputs.remove(from)) {
                inputs.add(to);
            }
        }
    }

    /** Moves nodes to the end of the order. {@link #sort} must be called before the graph is used. */
    public void moveToEnd(List<String> names) {
        for (String name : names) {
            TopologyNode node = nodes.remove(name);
            if (node != null) {
                nodes.put(name, node);
            }
        }
    }

    /** Moves nodes directly behind another one. */
    public void moveBehind(String previous, List<String> names) {
        List<String> all = new ArrayList<>(nodes.keySet());
        all.removeAll(names);
        moveToEnd(names);
        moveToEnd(all.subList(all.indexOf(previous) + 1, all.size()));
    }

    /** Places each node behind its parents, and otherwise keeps the order. */
    public void sort() {
        Map<String, List<String>> waiting = new LinkedHashMap<>();
        nodes.keySet().forEach(name -> waiting.put(name, upstream(name)));
        Set<String> placed = new HashSet<>();
        while (!waiting.isEmpty()) {
            String next = waiting.entrySet().stream()
                    .filter(entry -> placed.containsAll(entry.getValue()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("Expected no cycle, but found " + waiting))
                    .getKey();
            waiting.remove(next);
            placed.add(next);
            moveToEnd(List.of(next));
        }
    }
}
