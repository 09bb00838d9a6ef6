package io.splashdam.broker.cluster;

/**
 * Describes a broker and its advertised address.
 *
 * @param id the id of the broker
 * @param host the advertised host, or an empty string if the broker has no listener
 * @param port the advertised port, or -1 if the broker has no listener
 */
public record Node(int id, String host, int port) {
    /** Returns a broker without a listener. */
    public static Node unreachable(int id) {
        return new Node(id, "", -1);
    }
}
