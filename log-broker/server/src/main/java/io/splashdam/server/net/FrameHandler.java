package io.splashdam.server.net;

/**
 * Processes the requests of a listener's connections. All methods are called on the connection's event loop and must
 * not block.
 */
public interface FrameHandler {
    /** Called once when a connection has been accepted, before its first frame. */
    void onOpen(Connection connection);

    /**
     * Called for each complete frame, in the order of arrival. An exception closes the connection.
     *
     * <p>To send a response, the handler calls {@link Connection#expectResponse}, at most once and before this method
     * returns.
     *
     * @param frame the request without its length prefix; the handler must release it
     */
    void onFrame(Connection connection, Frame frame);

    /** Called once when the connection has been closed. Responses can no longer be sent. */
    void onClose(Connection connection);
}
