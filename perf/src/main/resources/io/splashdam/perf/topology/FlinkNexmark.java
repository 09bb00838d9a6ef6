package io.splashdam.perf.nexmark;

import static io.splashdam.perf.topology.FlinkProgram.RESULT;

import io.splashdam.perf.nexmark.Event.*;
import io.splashdam.perf.topology.FlinkProgram;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.*;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.*;
import org.apache.flink.api.common.state.*;
import org.apache.flink.api.common.typeinfo.*;
import org.apache.flink.api.java.tuple.*;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.connector.kafka.source.reader.deserializer.KafkaRecordDeserializationSchema;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.streaming.api.functions.windowing.*;
import org.apache.flink.streaming.api.windowing.assigners.*;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Runs the queries as a {@link FlinkProgram}, in the way that suits Flink: an event is reduced to the needed fields at the
 * source, and windows have only final results. The input is bounded, so that the last windows close.
 */
public record FlinkNexmark(FlinkProgram program, StreamExecutionEnvironment flink) {
    private static final Duration WINDOW = Duration.ofMillis(Query.WINDOW_MS);
    private static final Duration PERIOD = Duration.ofMillis(Query.WINDOW_PERIOD_MS);
    private static final Set<String> LOCAL_STATES = Set.of("OR", "ID", "CA");

    /** An auction, or a bid, which has no seller. The price of an auction is that of its highest bid, or -1. */
    public record Sale(long auction, long seller, long category, long timestampMs, long expiresMs, long price) {
        Sale withBid(Sale bid) {
            boolean isHigher = bid.timestampMs >= timestampMs && bid.timestampMs <= expiresMs && bid.price > price;
            return isHigher ? new Sale(auction, seller, category, timestampMs, expiresMs, bid.price) : this;
        }
    }

    public record Offer(long auction, long bidder, long price, long timestampMs) {
        private static final Comparator<Offer> HIGHEST_FIRST = Comparator.comparingLong(Offer::price)
                .reversed()
                .thenComparingLong(Offer::timestampMs)
                .thenComparingLong(Offer::auction)
                .thenComparingLong(Offer::bidder);
    }

    public static void main(String[] args) throws Exception {
        FlinkProgram.run(args[0], 1_000, (program, flink) -> new FlinkNexmark(program, flink).build());
    }

    private DataStream<Tuple2<byte[], byte[]>> build() {
        return switch (Query.valueOf(program.name().replace("nexmark-q", "Q"))) {
            case Q0 -> events(RESULT, event -> event instanceof Bid bid ? result(bid.auction(), bid) : null);
            case Q1 -> events(RESULT, event -> event instanceof Bid bid ? result(bid.auction(), inEuros(bid)) : null);
            case Q2 -> events(RESULT, event -> event instanceof Bid bid && bid.auction() % 123 == 0 ? result(bid.auction(), bid.price()) : null);
            case Q3 -> localItems();
            case Q4 -> winningBids().keyBy(Sale::category, Types.LONG).process(new AverageOfAll(), RESULT);
            case Q5 -> hotItems();
            case Q6 -> winningBids().keyBy(Sale::seller, Types.LONG).process(new AverageOfLast(), RESULT);
            case Q7 -> highestBids();
            case Q8 -> newSellers();
            case Q11 -> sessions();
        };
    }

    private static Bid inEuros(Bid bid) {
        return new Bid(bid.auction(), bid.bidder(), bid.price() * 908 / 1000, bid.timestampMs(), bid.extra());
    }

    private interface Projection<T> extends Serializable {
        /** Returns null to drop the event. */
        T apply(Event event);
    }

    private record Reader<T>(TypeInformation<T> getProducedType, Projection<T> projection) implements KafkaRecordDeserializationSchema<T> {
        @Override
        public void deserialize(ConsumerRecord<byte[], byte[]> record, Collector<T> out) {
            T projected = projection.apply(EventSerdes.EVENT.deserializer().deserialize("", record.value()));
            if (projected != null) {
                out.collect(projected);
            }
        }
    }

    private <T> DataStream<T> events(TypeInformation<T> type, Projection<T> projection) {
        var source = program.<T>source().setBounded(OffsetsInitializer.latest()).setDeserializer(new Reader<>(type, projection));
        // A bid that follows another one after exactly the gap still belongs to its session.
        return flink.fromSource(source.build(), WatermarkStrategy.forBoundedOutOfOrderness(Duration.ofMillis(1)), "events");
    }

    private static Tuple2<byte[], byte[]> result(Object key, Object value) {
        return Tuple2.of(bytes(key), bytes(value));
    }

    private static byte[] bytes(Object field) {
        return switch (field) {
            case Bid bid -> EventSerdes.BID.serializer().serialize("", bid);
            case Long number -> ByteBuffer.allocate(Long.BYTES).putLong(number).array();
            default -> ((String) field).getBytes(StandardCharsets.UTF_8);
        };
    }

    /** The tuples are (seller, auction, "") and (seller, -1, description). */
    private DataStream<Tuple2<byte[], byte[]>> localItems() {
        TypeInformation<Tuple3<Long, Long, String>> type = Types.TUPLE(Types.LONG, Types.LONG, Types.STRING);
        return events(type, event -> switch (event) {
                    case Auction auction when auction.category() == EventGenerator.FIRST_CATEGORY -> Tuple3.of(auction.seller(), auction.id(), "");
                    case Person person when LOCAL_STATES.contains(person.state()) ->
                        Tuple3.of(person.id(), -1L, person.name() + "," + person.city() + "," + person.state());
                    default -> null;
                })
                .keyBy(row -> row.f0, Types.LONG)
                .process(new SellerJoin(), RESULT);
    }

    private static final class SellerJoin extends KeyedProcessFunction<Long, Tuple3<Long, Long, String>, Tuple2<byte[], byte[]>> {
        private transient ValueState<String> seller;
        private transient ListState<Long> waiting;

        @Override
        public void open(OpenContext context) {
            seller = getRuntimeContext().getState(new ValueStateDescriptor<>("seller", Types.STRING));
            waiting = getRuntimeContext().getListState(new ListStateDescriptor<>("waiting", Types.LONG));
        }

        @Override
        public void processElement(Tuple3<Long, Long, String> row, Context context, Collector<Tuple2<byte[], byte[]>> out) throws Exception {
            if (row.f1 < 0) {
                seller.update(row.f2);
                waiting.get().forEach(auction -> out.collect(result(auction, row.f2)));
                waiting.clear();
            } else if (seller.value() != null) {
                out.collect(result(row.f1, seller.value()));
            } else {
                waiting.add(row.f1);
            }
        }
    }

    private DataStream<Sale> winningBids() {
        return events(Types.POJO(Sale.class), event -> switch (event) {
                    case Auction auction -> new Sale(auction.id(), auction.seller(), auction.category(), auction.timestampMs(), auction.expiresMs(), -1);
                    case Bid bid -> new Sale(bid.auction(), -1, -1, bid.timestampMs(), -1, bid.price());
                    default -> null;
                })
                .keyBy(Sale::auction, Types.LONG)
                .process(new WinningBid(), Types.POJO(Sale.class));
    }

    private static final class WinningBid extends KeyedProcessFunction<Long, Sale, Sale> {
        private transient ValueState<Sale> open;

        /** The highest of the latest bids without an auction, which may follow within the same millisecond. */
        private transient ValueState<Sale> early;

        @Override
        public void open(OpenContext context) {
            open = getRuntimeContext().getState(new ValueStateDescriptor<>("open", Types.POJO(Sale.class)));
            early = getRuntimeContext().getState(new ValueStateDescriptor<>("early", Types.POJO(Sale.class)));
        }

        @Override
        public void processElement(Sale event, Context context, Collector<Sale> out) throws Exception {
            Sale auction = open.value();
            Sale before = auction == null ? early.value() : null;
            if (event.seller() >= 0) {
                open.update(before == null ? event : event.withBid(before));
                context.timerService().registerEventTimeTimer(event.expiresMs());
            } else if (auction != null) {
                open.update(auction.withBid(event));
            } else if (before == null || before.timestampMs() < event.timestampMs() || before.price() < event.price()) {
                early.update(event);
                context.timerService().registerEventTimeTimer(event.timestampMs());
            }
        }

        @Override
        public void onTimer(long timeMs, OnTimerContext context, Collector<Sale> out) throws Exception {
            Sale auction = open.value();
            if (auction != null && auction.expiresMs() == timeMs) {
                open.clear();
                if (auction.price() >= 0) {
                    out.collect(auction);
                }
            }
            if (early.value() != null && early.value().timestampMs() <= timeMs) {
                early.clear();
            }
        }
    }

    private static final class AverageOfAll extends KeyedProcessFunction<Long, Sale, Tuple2<byte[], byte[]>> {
        private transient ValueState<Tuple2<Long, Long>> sumAndCount;

        @Override
        public void open(OpenContext context) {
            sumAndCount = getRuntimeContext().getState(new ValueStateDescriptor<>("sum", Types.<Tuple2<Long, Long>>TUPLE(Types.LONG, Types.LONG)));
        }

        @Override
        public void processElement(Sale sale, Context context, Collector<Tuple2<byte[], byte[]>> out) throws Exception {
            Tuple2<Long, Long> before = Objects.requireNonNullElse(sumAndCount.value(), Tuple2.of(0L, 0L));
            Tuple2<Long, Long> after = Tuple2.of(before.f0 + sale.price(), before.f1 + 1);
            sumAndCount.update(after);
            out.collect(result(sale.category(), after.f0 / after.f1));
        }
    }

    private static final class AverageOfLast extends KeyedProcessFunction<Long, Sale, Tuple2<byte[], byte[]>> {
        private transient ListState<Sale> last;

        @Override
        public void open(OpenContext context) {
            last = getRuntimeContext().getListState(new ListStateDescriptor<>("last", Types.POJO(Sale.class)));
        }

        @Override
        public void processElement(Sale sale, Context context, Collector<Tuple2<byte[], byte[]>> out) throws Exception {
            List<Sale> sales = new ArrayList<>(List.of(sale));
            last.get().forEach(sales::add);
            sales.sort(Comparator.comparingLong(Sale::expiresMs).thenComparingLong(Sale::auction).reversed());
            sales = sales.subList(0, Math.min(sales.size(), Aggregates.LastSales.LIMIT));
            last.update(sales);
            out.collect(result(sale.seller(), sales.stream().mapToLong(Sale::price).sum() / sales.size()));
        }
    }

    private DataStream<Tuple2<byte[], byte[]>> hotItems() {
        TypeInformation<Tuple2<Long, Long>> auctionAndBids = Types.TUPLE(Types.LONG, Types.LONG);
        WindowFunction<Long, Tuple2<Long, Long>, Long, TimeWindow> count =
                (auction, window, bids, out) -> out.collect(Tuple2.of(auction, bids.iterator().next()));
        AllWindowFunction<Tuple2<Long, Long>, Tuple2<byte[], byte[]>, TimeWindow> emit = (window, hottest, out) ->
                hottest.forEach(item -> out.collect(result(window.getEnd() - Query.WINDOW_MS, item.f0 + "," + item.f1)));
        return events(Types.LONG, event -> event instanceof Bid bid ? (Long) bid.auction() : null)
                .keyBy(auction -> auction, Types.LONG)
                .window(SlidingEventTimeWindows.of(WINDOW, PERIOD))
                .aggregate(new Count(), count, Types.LONG, auctionAndBids)
                .windowAll(TumblingEventTimeWindows.of(PERIOD))
                .reduce((one, other) -> other.f1 > one.f1 || (other.f1.equals(one.f1) && other.f0 < one.f0) ? other.copy() : one.copy(), emit, RESULT);
    }

    private DataStream<Tuple2<byte[], byte[]>> highestBids() {
        AllWindowFunction<Offer, Tuple2<byte[], byte[]>, TimeWindow> emit = (window, highest, out) -> highest.forEach(bid ->
                out.collect(result(window.getStart(), bid.auction() + "," + bid.price() + "," + bid.bidder() + "," + bid.timestampMs())));
        return events(Types.POJO(Offer.class), event -> event instanceof Bid bid ? new Offer(bid.auction(), bid.bidder(), bid.price(), bid.timestampMs()) : null)
                .windowAll(TumblingEventTimeWindows.of(WINDOW))
                .reduce((one, other) -> Offer.HIGHEST_FIRST.compare(one, other) <= 0 ? one : other, emit, RESULT);
    }

    public record Activity(long person, String name, boolean hasAuction) {}

    private DataStream<Tuple2<byte[], byte[]>> newSellers() {
        WindowFunction<Activity, Tuple2<byte[], byte[]>, Long, TimeWindow> emit = (person, window, merged, out) -> merged.forEach(activity -> {
            if (activity.hasAuction() && !activity.name().isEmpty()) {
                out.collect(result(person + "," + window.getStart(), activity.name()));
            }
        });
        return events(Types.POJO(Activity.class), event -> switch (event) {
                    case Person person -> new Activity(person.id(), person.name(), false);
                    case Auction auction -> new Activity(auction.seller(), "", true);
                    default -> null;
                })
                .keyBy(Activity::person, Types.LONG)
                .window(TumblingEventTimeWindows.of(WINDOW))
                .reduce((one, other) -> new Activity(one.person(), one.name() + other.name(), one.hasAuction() || other.hasAuction()), emit, RESULT);
    }

    private DataStream<Tuple2<byte[], byte[]>> sessions() {
        WindowFunction<Long, Tuple2<byte[], byte[]>, Long, TimeWindow> emit = (bidder, window, bids, out) -> out.collect(
                result(bidder + "," + window.getStart() + "," + (window.getEnd() - Query.SESSION_GAP_MS), bids.iterator().next()));
        return events(Types.LONG, event -> event instanceof Bid bid ? (Long) bid.bidder() : null)
                .keyBy(bidder -> bidder, Types.LONG)
                .window(EventTimeSessionWindows.withGap(Duration.ofMillis(Query.SESSION_GAP_MS)))
                .aggregate(new Count(), emit, Types.LONG, RESULT);
    }

    private static final class Count implements AggregateFunction<Long, Long, Long> {
        @Override
        public Long createAccumulator() {
            return 0L;
        }

        @Override
        public Long add(Long ignored, Long count) {
            return count + 1;
        }

        @Override
        public Long getResult(Long count) {
            return count;
        }

        @Override
        public Long merge(Long one, Long other) {
            return one + other;
        }
    }
}
