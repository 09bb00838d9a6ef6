package values

import io.splashdam.streams.StreamsBuilder
import io.splashdam.streams.TopologyTestDriver
import io.splashdam.streams.kstream.Consumed
import io.splashdam.streams.serde.JsonSerde
import java.time.Duration
import java.time.Instant
import java.util.SortedSet
import org.apache.kafka.common.serialization.Serdes

sealed interface Event
data class Deposit(val account: String, val cents: Long) : Event
data class Withdrawal(val account: String, val cents: Long) : Event
data object Audit : Event

@JvmInline
value class Cents(val amount: Long)

object Model {
    data class Flat(val isOpen: Boolean, val note: String?, val at: Instant, val price: Cents, val count: Int = 1)
    data class Nested(val events: List<Event>, val tags: Set<String>, val sums: Map<Long, Long>)
    data class Generic(val pair: Pair<Any, Long>, val empty: List<String> = emptyList(), val built: Set<Int> = buildSet { add(1) })
    data class Best(val scores: SortedSet<Long>) {
        var games = 0
    }
}

/** Passes each value through a repartitioning and a store, as key and as value, and prints what is lost. */
fun main() {
    val events = listOf(Deposit("a", 5), Withdrawal("a", 5), Audit)
    val values = events + listOf(
        Model.Flat(true, null, Instant.EPOCH, Cents(5)),
        Model.Nested(events, emptySet(), mapOf(1L to 2L)),
        Model.Generic(5L to 6L),
        Pair(1L, Deposit("a", 1)))
    val builder = StreamsBuilder().withTypes(Model::class.java)
    val numbers = builder.stream("in", Consumed.of(Long::class.javaObjectType))
    val stream = numbers.mapValues { number -> values[(number % values.size).toInt()] }
    val stored = mutableListOf<Any>()
    val distinct = mutableListOf<Any>()
    stream.groupBy { _, value -> value }.reduce { old, _ -> old.also { stored.add(it) } }
        .toStream().foreach { key, value -> check(key == value) { "$key is not $value" } }
    stream.deduplicate({ _, value -> value }, Duration.ofHours(1)).foreach { _, value -> distinct.add(value) }
    stream.filter { _, value -> value is Event }.to("events")
    numbers.groupByKey()
        .aggregate({ Model.Best(sortedSetOf(reverseOrder())) }) { _, score, best ->
            best.apply { scores.add(score); games++ }
        }
        .toStream().mapValues { best -> "${best.scores.take(3)} of ${best.games}" }.to("best")

    TopologyTestDriver(builder.build()).use { driver ->
        val input = driver.createInputTopic("in", Serdes.String(), Serdes.Long())
        (0L until 2L * values.size).forEach { input.pipeInput("a", it) }
        val read = driver.createOutputTopic("events", Serdes.String(), JsonSerde.of(Event::class.java)).readValuesToList()
        check(stored == values) { "stored $stored" }
        check(distinct == values) { "distinct $distinct" }
        check(read == events + events) { "read $read" }
        val withoutCents = """{"account":"a"}""".toByteArray()
        check(runCatching { JsonSerde.of(Deposit::class.java).deserializer().deserialize("t", withoutCents) }.isFailure)
        println(driver.createOutputTopic("best", Serdes.String(), Serdes.String()).readValuesToList().last())
    }
}
