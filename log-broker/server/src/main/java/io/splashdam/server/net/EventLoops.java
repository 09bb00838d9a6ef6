package io.splashdam.server.net;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.splashdam.broker.supervision.LargeAllocations;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.Supervised;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Runs Netty's event loops on supervised daemon threads, which start when they are first needed. Thread-safe. */
public final class EventLoops extends MultiThreadIoEventLoopGroup implements Supervised {
    private final List<Progress> threads = new ArrayList<>();

    /** Creates the loops. */
    public EventLoops(String name, int count, boolean hasEpoll, Trait... traits) {
        super(
                count,
                new DefaultThreadFactory(name, true),
                hasEpoll ? EpollWithoutHangUp.newFactory() : NioIoHandler.newFactory(),
                (Object) traits);
        forEach(loop -> threads.add(((Loop) loop).progress));
    }

    @Override
    protected IoEventLoop newChild(Executor executor, IoHandlerFactory handlers, Object... args) {
        return new Loop(this, executor, handlers, (Trait[]) args[0]);
    }

    @Override
    public List<Progress> threads() {
        return threads;
    }

    private static final class Loop extends SingleThreadIoEventLoop {
        private final Progress progress;

        Loop(IoEventLoopGroup group, Executor executor, IoHandlerFactory handlers, Trait[] traits) {
            super(group, executor, handlers);
            progress = new Progress(this::requestStep, traits);
        }

        private void requestStep() {
            try {
                execute(Progress::advance);
            } catch (RejectedExecutionException stopped) {
                // The loop has ended.
            }
        }

        @Override
        protected void run() {
            LargeAllocations.run(() -> progress.run(super::run));
        }

        @Override
        protected int runIo() {
            Progress.advance();
            LargeAllocations.release();
            return super.runIo();
        }
    }
}
