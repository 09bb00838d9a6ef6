// The messages of a topic: the results of a search, or a live tail.
import { html, useEffect, useMemo, useRef, useSession, useState } from '../lib/ui.js'
import { hrefWith, route, setParams } from '../lib/route.js'
import { count, minute, number, rough, second, timestamp } from '../lib/format.js'
import { Dialog } from '../lib/parts.js'
import { Table } from '../lib/table.js'
import { PAGE, Search, Tail } from './search.js'
import { QueryBar, queryOf } from './query.js'
import { MessagePane, preview } from './message.js'

const MAX_GAPS = 5
const NO_COLUMNS = '-'

export function Messages({ topic }) {
  const { params } = route()
  const [run, setRun] = useState(0)
  const table = useRef()
  const reading = useReading(topic, params, run, table)
  const again = () => setRun(run + 1)
  return html`<${QueryBar} topic=${topic} params=${params} error=${reading.error} onSearch=${again}/>
    ${reading.error && html`<p class="notice bad" role="alert">${reading.error.message}</p>`}
    ${reading.error?.status !== 400 && html`<div class="hits">
      <${Histogram} reading=${reading}/>${params.tail ? html`<${TailStatus} tail=${reading}/>` : html`<${Status} search=${reading}/>`}
    </div>`}
    <${Omissions} reading=${reading}/>
    <div class="work found">
      <section ref=${table}><${Rows} reading=${reading} params=${params}/></section>
      ${params.offset && html`<${MessagePane} key="${params.partition}/${params.offset}" topic=${topic} params=${params} onSent=${again}/>`}
    </div>`
}

function useReading(topic, params, run, table) {
  const [, redraw] = useState()
  const { isLive } = useSession()
  const { partition, offset, columns: chosen, ...selection } = params
  const columns = chosen === NO_COLUMNS ? [] : chosen?.match(/(?:"[^"]*"|[^,])+/g)?.map(name => name.trim())
  const reading = useMemo(
    () => new (params.tail ? Tail : Search)(topic, queryOf(params), columns, () => redraw({})), [topic, run, JSON.stringify(selection)])
  reading.isHeld = () => !isLive || document.hidden || Boolean(table.current?.querySelector('tbody:hover, tbody :focus-visible'))
  useEffect(() => reading.update({ columns, isStale: reading.rows.length > 0 }), [reading, chosen])
  useEffect(() => () => reading.close(), [reading])
  return reading
}

function Status({ search }) {
  const { totals: { searched, matches }, remaining, isRunning, isStopped, error, busyMs, page, rows } = search
  const extent = search.isComplete && !search.gaps.size
    ? count(searched, 'message')
    : `${rough(searched)} ${remaining > 0 ? `of up to ${rough(searched + remaining)} ` : ''}messages`
  const toggle = (text, stops) => html`<button class="link" onClick=${() => search.update({ isStopped: stops })}>${text}</button>`
  const ending = search.gaps.size ? 'Incomplete' : search.isCounting ? 'Search complete' : 'Newest first'
  return html`<p role="status" aria-busy=${isRunning}>
      ${search.isCounting ? html`<b>${matchCount(matches)}</b> in ${extent}` : html`<b>${extent}</b>`}<br/>
      ${isStopped || error ? html`${toggle('Continue', false)} · stopped`
        : isRunning === false ? html`<span class="dim">${ending}</span>`
        : html`${toggle('Stop', true)}${searched > 0 && ` · ${rough(Number((searched * 1000 / busyMs).toPrecision(2)))} per second`}`}
    </p>
    ${(page > 0 || search.hasOlder) && html`<span class="pages">
      ${rows.length > 0 && `${number(page * PAGE + 1)}–${number(page * PAGE + rows.length)}`}
      <button class="act" disabled=${page === 0} onClick=${() => search.turnTo(page - 1)}>Newer</button>
      <button class="act" disabled=${!search.hasOlder} onClick=${() => search.turnTo(page + 1)}>Older</button>
    </span>`}`
}

const matchCount = matches => `${number(matches)} ${matches === 1 ? 'match' : 'matches'}`

function TailStatus({ tail }) {
  const { totals: { searched, matches }, skipped, isWaiting, error } = tail
  const arrived = count(searched, 'new message'), moment = tail.query.uncommitted ? 'arrive' : 'are committed'
  return html`<p>
    ${tail.query.where ? html`<b>${matchCount(matches)}</b> in ${arrived}` : html`<b>${arrived}</b>`}
    ${skipped > 0 && html`, <span class="slow">up to ${rough(skipped)} skipped</span>`}<br/>
    ${error ? html`<button class="link" onClick=${() => tail.run()}>Continue</button> · stopped`
      : html`<span class="dim">${isWaiting ? 'Paused while you look at the rows' : `The newest ${PAGE}, as they ${moment}`}</span>`}
  </p>`
}

function Histogram({ reading: { histogram: { widthMs, counts }, totals, remaining, isCounting } }) {
  if (!counts.size) return html`<div class="histogram"/>`
  const fromMs = Math.min(...counts.keys()), toMs = Math.max(...counts.keys()), highest = Math.max(1, ...counts.values())
  const bars = Array.from({ length: (toMs - fromMs) / widthMs + 1 }, (_, index) => fromMs + index * widthMs)
  const time = toMs - fromMs > 600_000 ? minute : toMs - fromMs > 10_000 ? second : timestamp
  const height = ms => counts.get(ms) ? `${Math.max(8, 100 * counts.get(ms) / highest)}%` : 0
  return html`<div class="histogram" role="img" aria-label="Matches from ${time(fromMs)} to ${time(toMs)}">
    ${isCounting && remaining > 0 && html`<small style=${{ flexGrow: remaining }}>not searched yet</small>`}
    <div style=${{ flexGrow: totals.searched }}>
      <div class="buckets">${bars.map(ms => html`
        <i style=${{ height: height(ms) }} title="${time(ms)}: ${number(counts.get(ms))}"/>`)}</div>
      <div class="axis"><span>${time(fromMs)}</span><span>${toMs > fromMs && time(toMs)}</span></div>
    </div>
  </div>`
}

function extentOf({ from, to }) {
  if (to < 0) return 'searched'
  return to - from === 1 ? `searched at offset ${from}` : `fully searched between the offsets ${from} and ${to - 1}`
}

/** Says what the result does not cover. */
function Omissions({ reading: { gaps, totals: { notJson, uncommitted } } }) {
  return (gaps.size > 0 || notJson > 0 || uncommitted > 0) && html`<div class="notice omissions ${gaps.size ? 'slow' : ''}">
    ${[...gaps.values()].slice(0, MAX_GAPS).map(gap => html`<p>Partition ${gap.partition} was not ${extentOf(gap)}: ${gap.reason.replace(/\.$/, '')}.</p>`)}
    ${gaps.size > MAX_GAPS && html`<p>${count(gaps.size - MAX_GAPS, 'more part')} could not be searched.</p>`}
    ${notJson > 0 && html`<p>Not JSON, and therefore without fields: ${count(notJson, 'message')}. A search for text includes them.</p>`}
    ${uncommitted > 0 && html`<p>
      Hidden: ${count(uncommitted, 'message')} of aborted or open transactions. <a href=${hrefWith({ uncommitted: 1 })}>Show them</a>
    </p>`}
  </div>`
}

function Rows({ reading, params }) {
  const [isChoosing, setChoosing] = useState(false)
  const { rows, isRunning, isStopped, error } = reading, fields = reading.columns ?? []
  const link = ({ partition, offset, timestampMs }) => html`<a href=${hrefWith({ partition, offset })}>${timestamp(timestampMs)}</a>`
  const columns = [
    { title: 'Time', cell: link },
    { title: 'Partition', isNumber: true, cell: row => html`<span class="dim">${row.partition}</span>` },
    { title: 'Offset', isNumber: true, cell: row => html`<span class="dim">${row.offset}</span>` },
    { title: 'Key', cell: row => preview(row.key) },
    ...fields.map((title, index) => ({ title, isNumber: rows.every(row => !isNaN(row.cells[index])), cell: row => row.cells[index] })),
    params.uncommitted && { title: 'Transaction', class: 'toned', cell: row => row.transaction.toLowerCase() },
    {
      title: html`Value<button class="link" onClick=${() => setChoosing(true)}>+ field</button>`,
      class: 'rest', cell: row => preview(row.value)
    }]
  const none = reading.isCounting ? 'No message matches.' : 'There are no messages.'
  return html`<${Table} label="messages" columns=${columns.filter(Boolean)} rows=${rows} id=${row => `${row.partition}/${row.offset}`}
      selected="${params.partition}/${params.offset}" tone=${row => ({ ABORTED: 'bad', OPEN: 'slow' })[row.transaction]}
      empty=${error || isStopped || reading.gaps.size ? ''
        : params.tail ? 'Waiting for messages…' : isRunning === false ? none : 'Searching…'}/>
    ${isChoosing && html`<${ColumnChoice} fields=${fields} onClose=${() => setChoosing(false)}/>`}`
}

function ColumnChoice({ fields, onClose }) {
  const [text, setText] = useState(fields.join(', '))
  return html`<${Dialog} title="Columns" confirm="Show"
    onConfirm=${() => setParams({ columns: text.trim() || NO_COLUMNS })} onClose=${onClose}>
    <label>Fields of the value<input value=${text} onInput=${event => setText(event.target.value)}/></label>
    <p class="dim">For example <code>total, customer.name, lines[0].article</code>. Without fields, the whole value is shown.</p>
  <//>`
}
