package io.splashdam.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.splashdam.broker.supervision.Progress;
import java.io.IOException;

/** Forwards Netty's events of one connection to its {@link Connection}. */
final class ConnectionHandler extends ChannelInboundHandlerAdapter {
    private final SocketListener socketListener;
    private final Connection connection;

    ConnectionHandler(SocketListener socketListener, Connection connection) {
        this.socketListener = socketListener;
        this.connection = connection;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        socketListener.opened(connection);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        connection.received((ByteBuf) bytes);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        Progress.advance();
        connection.readComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        connection.writabilityChanged();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        // A producer with acks=0 resets its connection if it receives anything after it has closed its socket.
        connection.turns().afterTasks(() -> {
            connection.closed();
            socketListener.closed(connection);
            connection.turns().cancel();
        });
    }

    /**
     * Closes the connection. Logs the cause unless it is an I/O error, such as a reset by the client, which is normal.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            socketListener.log().warn("closing connection " + connection.peer(), cause);
        }
        context.close();
    }
}
