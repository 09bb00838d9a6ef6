// The live topology of an application, its lag over time, and the details of one step.
import { html, useEffect, useSession, useWidth } from '../lib/ui.js'
import { href, path, setParams } from '../lib/route.js'
import { bytes, count, duration, number, percent, rate, rough, second, timestamp, trend } from '../lib/format.js'
import { Facts } from '../lib/parts.js'
import { Chart, curve, pace } from '../lib/chart.js'

const WIDTH = 146, HEIGHT = 78, MARGIN = 20, MIN_ZOOM = 0.74

export function Topology({ application, topology, tasks, step, lagHistory, changes, params }) {
  const { finding } = application
  return html`<div class="work">
    <section>
      ${finding && !step?.diagnosis && html`<p class="notice ${finding.level.toLowerCase()}">
        <a href=${href(finding.subject.link)}>${finding.subject.name}</a>: ${finding.text}
      </p>`}
      <${Graph} ...${topology} tasks=${tasks} chosen=${step?.id} toggled=${params.toggled?.split(',') ?? []}/>
      <${Past} application=${application} points=${lagHistory} changes=${changes} at=${params.at}/>
    </section>
    ${step && html`<${Details} key=${step.id} ...${step} application=${application} isChosen=${params.step}/>`}
  </div>`
}

function Graph({ width, height, cards, links, omittedCards, tasks, chosen, toggled }) {
  const [frame, available] = useWidth()
  const zoom = Math.max(MIN_ZOOM, Math.min(1, (available - 1) / (width + 2 * MARGIN)))
  const byId = new Map(cards.map(card => [card.id, card]))
  const toggle = part => setParams({ toggled: (toggled.includes(part) ? toggled.filter(each => each !== part) : [...toggled, part]).join() })
  const select = card => card.id.startsWith('part:') ? toggle(String(card.subTopology)) : setParams({ step: card.id })
  useEffect(() => {
    frame.current.querySelector('[aria-pressed=true]')?.scrollIntoView({ block: 'nearest', inline: 'center' })
  }, [chosen, available])
  return html`<div class="canvas" ref=${frame}>
    <div class="map" style=${{ ...rectangle(0, 0, width + 2 * MARGIN, height + 2 * MARGIN), left: 0, top: 0, zoom }}>
      ${parts(cards).map(({ id, area, size }) => html`<div key=${id} class="part" style=${area}>
        <button disabled=${size < 2} onClick=${() => toggle(String(id))}>${count(tasks[id] ?? 0, 'task')}${size > 1 && ' · collapse'}</button>
      </div>`)}
      <svg aria-hidden="true">${links.map(link => html`<${Link} path=${link.path} from=${byId.get(link.from)} to=${byId.get(link.to)}/>`)}</svg>
      ${cards.map(card => html`<${Card} key=${card.id} ...${card} isChosen=${card.id === chosen} onClick=${() => select(card)}/>`)}
    </div>
  </div>
  ${!cards.length && html`<p class="empty">The application has not sent its topology. Apache Kafka Streams needs group.protocol=streams.</p>`}
  ${omittedCards > 0 && html`<p class="note">${count(omittedCards, 'further card')} cannot be drawn. Collapse some sub-topologies.</p>`}`
}

const rectangle = (x, y, width, height) => ({ left: `${x + MARGIN}px`, top: `${y + MARGIN}px`, width: `${width}px`, height: `${height}px` })

/** Returns the area around the operators of each sub-topology. Where it would cover another one, only its first card has an area. */
function parts(cards) {
  const operators = cards.filter(card => card.subTopology >= 0)
  return [...Map.groupBy(operators, card => card.subTopology)].map(([id, own]) => {
    const bounds = some => ['x', 'y'].flatMap(axis => [Math.min, Math.max].map(pick => pick(...some.map(card => card.at[axis]))))
    const covers = ([x0, x1, y0, y1], { x, y }) => x >= x0 && x <= x1 && y > y0 - HEIGHT - 36 && y < y1 + HEIGHT + 36
    const isMixed = operators.some(card => card.subTopology !== id && covers(bounds(own), card.at))
    const [x0, x1, y0, y1] = bounds(isMixed ? own.slice(0, 1) : own)
    return { id, size: own.length, area: rectangle(x0 - WIDTH / 2 - 10, y0 - HEIGHT / 2 - 27, x1 - x0 + WIDTH + 20, y1 - y0 + HEIGHT + 37) }
  })
}

function Link({ path: spots, from, to }) {
  const half = Math.sign(to.at.x - from.at.x) * WIDTH / 2
  const way = curve(spots.flatMap(({ x, y }) => [-half, half].map(side => ({ x: x + side + MARGIN, y: y + MARGIN }))).slice(1, -1))
  const perSecond = Math.min(from.rate ?? to.rate, to.rate ?? from.rate)
  return html`<path class="bed" d=${way} stroke-width=${Math.min(26, 5 + Math.sqrt(perSecond) / 4)}/>
    ${perSecond > 0 && html`<path class="drops ${toneOf(to)}" d=${way} style=${pace(perSecond)}/>`}`
}

const toneOf = card => card.isStuck || (card.method === 'dead letter topic' && card.rate > 0) ? 'bad' : card.isBottleneck ? 'slow' : ''

function Card({ isChosen, onClick, ...card }) {
  const { name, method, line, at, busy, lagMs, stateBytes, dropped } = card
  const isTopic = card.subTopology < 0
  // The level of a backlog is logarithmic: empty at one second, full at one day.
  const level = lagMs > 1000 && Math.min(1, Math.log(lagMs / 1000) / Math.log(86_400))
  const load = card.isStuck ? 'stuck' : busy != null && (!isTopic || card.isBottleneck) && `${percent(busy)} busy`
  const note = dropped > 0 ? `${rough(dropped)} dropped` : stateBytes > 0 && bytes(stateBytes)
  return html`<button class="box ${isTopic ? 'round' : ''} ${toneOf(card)}" aria-pressed=${isChosen} title="${name} ${line}" onClick=${onClick}
    style=${rectangle(at.x - WIDTH / 2, at.y - HEIGHT / 2, WIDTH, HEIGHT)}>
    ${level && html`<svg class="pool" viewBox="0 0 146 78" aria-hidden="true">
      <path d="M-2,${78 - level * 78}q18,-5 37.5,0t37.5,0t37.5,0t37.5,0V82H-2Z"/>
    </svg>`}
    <b>${name}</b>
    <small>${[name !== method ? method : !note && line, note].filter(Boolean).join(' · ')}</small>
    <span>${level ? `${duration(lagMs)} lag` : card.rate != null && rate(card.rate)}<em>${load}</em></span>
    ${load && html`<i style=${{ width: percent(busy) }}></i>`}
  </button>`
}

function Past({ application: { lag, lagMs, growth, finding }, points, changes, at }) {
  const first = points.timesMs[0], last = points.timesMs.at(-1)
  const then = points.values[points.timesMs.findLastIndex(timeMs => timeMs <= at)]
  const travel = ({ target: { value } }) => setParams({ at: value < 100 ? Math.round(first + (last - first) * value / 100) : null })
  return html`<div class="past ${finding ? 'slow' : ''}">
    <div class="axis">${at ? html`
      <span>Rates and lag at <b>${second(Number(at))}</b>: ${count(then, 'record')}</span>
      <button class="link" onClick=${() => setParams({ at: null })}>Back to now</button>` : html`
      <span>Lag: <b>${count(lag, 'record')}</b>${lagMs >= 1000 && [' ', duration(lagMs), trend(growth)].filter(Boolean).join(' · ')}</span>
      <span>Drag to view an earlier state</span>`}
    </div>
    <${Chart} points=${points} format=${number} height=${84}>
      ${changes.filter(change => change.timeMs > first).map(({ timeMs, text }, i) => html`
        <span class="mark" style=${{ left: percent((timeMs - first) / (last - first)), top: `${i * 16}px` }}>${text}</span>`)}
      ${last > first && html`<input type="range" aria-label="Time" value=${at ? 100 * (at - first) / (last - first) : 100} onInput=${travel}/>`}
    <//>
  </div>`
}

function Details({ application, isChosen, diagnosis, frames, inputs, stores, topic, ...step }) {
  const { hasBroker } = useSession()
  const showsTime = diagnosis || step.msHistory.values.some(ms => ms >= 0.2) && !topic
  const records = step.method === 'repartition' || !topic ? inputs[0]?.topic : topic
  return html`<aside class=${diagnosis && 'slow'}>
    ${isChosen && html`<button class="close" aria-label="Close" onClick=${() => setParams({ step: null })}>✕</button>`}
    <h2>${step.name}</h2>
    <p class="dim">${step.method}${step.line && ` at ${step.line}`}</p>
    ${diagnosis && html`<p class="why"><b>It has held up the application since ${second(diagnosis.sinceMs)}.</b> ${diagnosis.cause}</p>`}
    <h3>${showsTime ? `Time per record: ${duration(step.msPerRecord)}` : `Records: ${rate(step.rate)}`}</h3>
    <${Chart} points=${showsTime ? step.msHistory : step.rateHistory} format=${showsTime ? duration : rate} height=${52}/>
    ${frames.length > 0 && html`<h3>Where the time goes</h3>
      <ul class="bars">${frames.map(({ frame, share }) => html`
        <li><span>${frame.replace('(', ' (')}</span><b>${percent(share)}</b><i style=${{ width: percent(share) }}></i></li>`)}
      </ul>`}
    ${inputs.some(input => input.lagMs >= 500) && html`<${Backlog} inputs=${inputs} isWaiting=${diagnosis && step.msPerRecord >= 1}/>`}
    <h3>Since the start</h3>
    <${Facts} of=${[['Exceptions', number(step.errors)],
      ...Object.entries(step.dropped).map(([cause, total]) => [`Dropped: ${cause.replaceAll('_', ' ')}`, number(total)]),
      step.streamTimeMs >= 0 && !topic && [html`<span title="The stream time, if the source has no watermarks">Watermark</span>`, timestamp(step.streamTimeMs)]]}/>
    <div class="acts">
      ${hasBroker && records && html`<a class="act" href=${href(path`topics/${records}`)}>View records</a>`}
      ${stores.map(store => html`<a class="act" title=${store} href=${href(path`streams/${application.id}/stores`, { store })}>View store</a>`)}
    </div>
  </aside>`
}

function Backlog({ inputs, isWaiting }) {
  const worst = inputs.reduce((a, b) => b.lag > a.lag ? b : a)
  const partitions = inputs.filter(input => input.topic === worst.topic)
  const total = partitions.reduce((sum, input) => sum + input.lag, 0)
  const isSkewed = worst.lag > 3 * (total - worst.lag) / (partitions.length - 1)
  return html`<h3>Lag by partition of ${worst.topic}</h3>
    <div class="cells">${partitions.map(({ partition, lag }) => html`
      <i title="Partition ${partition}: ${count(lag, 'record')}" style=${{ height: percent(lag / worst.lag) }}></i>`)}
    </div>
    <p class="note">
      ${partitions.length > 1 && (isSkewed ? `Partition ${worst.partition} has ${percent(worst.lag / total)} of the lag; it may have a hot key. `
        : 'No single partition stands out. ')}
      ${isWaiting && html`If the operator waits for a service, <code>mapAsync</code> allows concurrent calls.`}
    </p>`
}
