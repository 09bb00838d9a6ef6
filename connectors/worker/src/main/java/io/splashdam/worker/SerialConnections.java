package io.splashdam.worker;

import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * Lets one thread at a time read a connection. Jetty 12.0.37 and 12.1.13 answer a malformed request on another thread,
 * which then reads on while the first one is still parsing. Both can release the same pooled buffer, which another
 * client may have received in between.
 */
final class SerialConnections extends HttpConnectionFactory {
    private SerialConnections(HttpConfiguration settings) {
        super(settings);
    }

    /** Replaces the factory for HTTP of a port that has not been started. */
    static void useIn(AbstractConnector port) {
        port.addConnectionFactory(new SerialConnections(
                port.getConnectionFactory(HttpConnectionFactory.class).getHttpConfiguration()));
    }

    @Override
    public Connection newConnection(Connector port, EndPoint socket) {
        HttpConnection connection = new HttpConnection(getHttpConfiguration(), port, socket) {
            @Override
            public synchronized void onFillable() {
                super.onFillable();
            }
        };
        connection.setUseInputDirectByteBuffers(isUseInputDirectByteBuffers());
        connection.setUseOutputDirectByteBuffers(isUseOutputDirectByteBuffers());
        return configure(connection, port, socket);
    }
}
