package io.splashdam.perf.workload;

import io.splashdam.perf.topology.FlinkProgram;
import io.splashdam.perf.workload.Shop.Order;
import io.splashdam.perf.workload.Shop.Sales;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.api.common.serialization.AbstractDeserializationSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.windowing.WindowFunction;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;

/** Runs {@code Variation.FLINK} as a {@link FlinkProgram}. */
public final class FlinkOrders {
    public static void main(String[] args) throws Exception {
        FlinkProgram.run(args[0], 100, FlinkOrders::build);
    }

    private static DataStream<Tuple2<byte[], byte[]>> build(FlinkProgram program, StreamExecutionEnvironment flink) {
        var source = program.<Order>source().setValueOnlyDeserializer(new AbstractDeserializationSchema<Order>() {
            @Override
            public Order deserialize(byte[] bytes) {
                return Shop.ORDER.deserializer().deserialize("", bytes);
            }
        });
        WindowFunction<Sales, Tuple2<byte[], byte[]>, String, TimeWindow> emit = (city, window, sales, out) -> out.collect(Tuple2.of(
                new ShopLoop.CityWindow(city, window.getStart()).bytes(),
                Shop.SALES.serializer().serialize("", sales.iterator().next())));
        return flink.fromSource(source.build(), WatermarkStrategy.forMonotonousTimestamps(), "orders")
                .filter(Order::hasItems)
                .keyBy(Order::city)
                .window(TumblingEventTimeWindows.of(Shop.WINDOW_SIZE))
                .aggregate(new Sum(), emit, Types.POJO(Sales.class), FlinkProgram.RESULT);
    }

    private static final class Sum implements AggregateFunction<Order, Sales, Sales> {
        @Override
        public Sales createAccumulator() {
            return Sales.NONE;
        }

        @Override
        public Sales add(Order order, Sales sales) {
            return sales.plus(order);
        }

        @Override
        public Sales getResult(Sales sales) {
            return sales;
        }

        @Override
        public Sales merge(Sales first, Sales second) {
            throw new IllegalStateException("Expected tumbling windows, but they were merged");
        }
    }
}
