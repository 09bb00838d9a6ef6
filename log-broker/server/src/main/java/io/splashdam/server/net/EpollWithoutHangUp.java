package io.splashdam.server.net;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;

/**
 * Makes epoll notice the end of a stream only by reading it, as NIO does. On {@code EPOLLRDHUP}, Netty reads everything and
 * closes the connection even if reading has been stopped. That would drop the last requests of a producer with {@code
 * acks=0}. Without the event, they wait in the socket.
 */
record EpollWithoutHangUp(IoHandler epoll) implements IoHandler {
    static IoHandlerFactory newFactory() {
        IoHandlerFactory handlers = EpollIoHandler.newFactory();
        return executor -> new EpollWithoutHangUp(handlers.newHandler(executor));
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return new Registration(epoll.register(handle));
    }

    @Override
    public void initialize() {
        epoll.initialize();
    }

    @Override
    public int run(IoHandlerContext context) {
        return epoll.run(context);
    }

    @Override
    public void wakeup() {
        epoll.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> type) {
        return epoll.isCompatible(type);
    }

    @Override
    public void prepareToDestroy() {
        epoll.prepareToDestroy();
    }

    @Override
    public void destroy() {
        epoll.destroy();
    }

    private record Registration(IoRegistration socket) implements IoRegistration {
        /** Adds {@code EPOLLERR}, because Netty removes a socket without any events from epoll for good. */
        @Override
        public long submit(IoOps ops) {
            return socket.submit(
                    ((EpollIoOps) ops).without(EpollIoOps.EPOLLRDHUP).with(EpollIoOps.EPOLLERR));
        }

        @Override
        // The interface declares it so.
        @SuppressWarnings("TypeParameterUnusedInFormals")
        public <T> T attachment() {
            return socket.attachment();
        }

        @Override
        public boolean isValid() {
            return socket.isValid();
        }

        @Override
        public boolean cancel() {
            return socket.cancel();
        }
    }
}
