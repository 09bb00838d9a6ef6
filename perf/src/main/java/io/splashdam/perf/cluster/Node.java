package io.splashdam.perf.cluster;

import java.nio.file.Path;

/**
 * Describes a node, which is both a broker and a controller.
 *
 * @param id from 1
 * @param directory contains its data, its settings and its log file
 */
public record Node(int id, int port, int controllerPort, Path directory) {
    static final String HOST = "127.0.0.1";

    String address() {
        return HOST + ":" + port;
    }

    String controllerAddress() {
        return HOST + ":" + controllerPort;
    }

    /** Returns this node's entry in a list of voters. */
    String voter() {
        return id + "@" + controllerAddress();
    }

    Path data() {
        return directory.resolve("data");
    }

    Path logFile() {
        return directory.resolve("server.log");
    }
}
