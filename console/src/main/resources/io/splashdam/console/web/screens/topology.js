// The live topology of an application, its lag over time, and the details of one step.
import { html, useSession } from '../lib/ui.js'
import { href, path, setParams } from '../lib/route.js'
import { count, duration, number, percent, rate, second, timestamp, trend } from '../lib/format.js'
import { Facts } from '../lib/parts.js'
import { Chart } from '../lib/chart.js'
import { Graph } from './graph.js'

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

function Details({ application, isChosen, diagnosis, calls, frames, conversions, updates, inputs, stores, topic, ...step }) {
  const { hasBroker } = useSession()
  const makesCalls = calls.now.limit > 0
  const showsTime = !makesCalls && (diagnosis || step.msHistory.values.some(ms => ms >= 0.2) && !topic)
  const shownTopic = step.method === 'repartition' || !topic ? inputs[0]?.topic : topic
  // Generated names are long. The screen of the stores lists the others too.
  const [shortest] = stores.toSorted((a, b) => a.length - b.length)
  const store = ['notFollowedBy', 'silentFor'].includes(step.method) ? stores.find(name => name.endsWith('-timers')) : shortest
  return html`<aside class=${diagnosis && 'slow'}>
    ${isChosen && html`<button class="close" aria-label="Close" onClick=${() => setParams({ step: null })}>✕</button>`}
    <h2>${step.name}</h2>
    <p class="dim">${step.method}${step.line && ` at ${step.line}`}</p>
    ${diagnosis && html`<p class="why"><b>It has held up the application since ${second(diagnosis.sinceMs)}.</b> ${diagnosis.cause}</p>`}
    <h3>${showsTime ? `Time per record: ${duration(step.msPerRecord)}` : `Records: ${rate(step.rate)}`}</h3>
    <${Chart} points=${showsTime ? step.msHistory : step.rateHistory} format=${showsTime ? duration : rate} height=${52}/>
    ${(makesCalls || calls.now.retries > 0) && html`<h3>Calls</h3>
      <${Facts} of=${[Number.isFinite(calls.responseMs) && ['Response time', duration(calls.responseMs)],
        makesCalls && ['In flight', `${number(calls.now.inFlight)} of ${number(calls.now.limit)}`],
        makesCalls && ['Waiting records', number(calls.now.waiting)],
        ['Waiting retries', number(calls.now.retries)], calls.now.lastFailure && ['Last failure', calls.now.lastFailure]]}/>`}
    ${step.waiting && html`<h3>Waiting results</h3>
      <p>${step.waiting.text.replace(/^m/, 'M')}.</p>`}
    ${frames.length > 0 && html`<h3>Where the time goes</h3>
      <ul class="bars">${frames.map(({ frame, share }) => html`
        <li><span>${frame.replace('(', ' (')}</span><b>${percent(share)}</b><i style=${{ width: percent(share) }}></i></li>`)}
      </ul>`}
    ${updates.length > 0 && html`<h3>Each update is forwarded</h3>
      ${updates.map(text => html`<p>This operator ${text}.</p>`)}
      <p class="note">If you need fewer updates, use <code>suppress</code> or final results.</p>`}
    ${conversions.length > 0 && html`<h3>Each value is converted</h3>
      ${conversions.map(text => html`<p>${text}.</p>`)}
      <p class="note">If the values never change and their serde loses nothing, <code>ImmutableSerde.of(serde)</code> keeps them as objects.</p>`}
    ${inputs.some(input => input.lagMs >= 500) && html`<${Backlog} inputs=${inputs} isWaiting=${diagnosis && !makesCalls && step.msPerRecord >= 1}/>`}
    <h3>Since the start</h3>
    <${Facts} of=${[step.serdeShare > 0 && ['Time in serdes', percent(step.serdeShare)], ['Exceptions', number(step.errors)],
      makesCalls && ['Failed attempts', `${number(calls.now.failures)} of ${number(calls.now.attempts)}`],
      ...Object.entries(step.dropped).map(([cause, total]) => [labelOf(cause), number(total)]),
      step.streamTimeMs >= 0 && ['Stream time', timestamp(step.streamTimeMs)]]}/>
    <div class="acts">
      ${step.method !== 'dead letter topic' && html`<a class="act" href=${href(path`streams/${application.id}/records`, { step: step.id })}>View records</a>`}
      ${hasBroker && shownTopic && html`<a class="act" title=${shownTopic} href=${href(path`topics/${shownTopic}`)}>View ${shownTopic === topic ? 'topic' : 'input'}</a>`}
      ${store && html`<a class="act" title=${store} href=${href(path`streams/${application.id}/stores`, { store })}>View store</a>`}
    </div>
  </aside>`
}

const labelOf = cause => ({ dead_letter: 'Dead letters', saved_late: 'Saved as late',
  late_for_table: 'Joined out of order', late_for_result: 'Processed late' })[cause] ?? `Dropped: ${cause.replaceAll('_', ' ')}`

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
