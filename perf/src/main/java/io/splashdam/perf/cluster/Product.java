package io.splashdam.perf.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Provides the commands that run a broker. */
public interface Product {
    /** Returns the name for people. */
    String name();

    /** Returns the settings that differ from the defaults, apart from ids, addresses and directories. */
    Map<String, String> settings(int nodeCount);

    /** Returns the command that must have run before the first start of a node, if there is one. */
    Optional<ProcessBuilder> format(Node node, List<Node> cluster);

    /** Returns the command that runs a node. Its process must be the broker's, not that of a parent. */
    ProcessBuilder start(Node node, List<Node> cluster);
}
