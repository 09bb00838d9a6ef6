// What needs attention, what has changed, and how the data flows.
import { html, useEffect, useSize } from '../lib/ui.js'
import { usePoll } from '../lib/api.js'
import { href, hrefWith } from '../lib/route.js'
import { count, duration, minute, number, percent, rate, rough, second, shorten } from '../lib/format.js'
import { Loaded, Title } from '../lib/parts.js'
import { Listing, listParams } from '../lib/table.js'
import { curve, Figure, pace } from '../lib/chart.js'

const FIRST_FINDINGS = 5
const WIDE_COLUMN = 230, NARROW_COLUMN = 104, LETTER = 8.2, LINE = 16
const HEADLINES = ['Nothing needs', 'One thing needs', 'Two things need', 'Three things need']
const HEADS = { producer: 'Producers', topic: 'Topics', application: 'Applications', consumer: 'Consumers', connector: 'Connectors' }

export default ({ path: [view], params }) => view === 'changes' ? html`<${Changes}/>` : html`<${Overview} showsAll=${params.all}/>`

function Overview({ showsAll }) {
  useEffect(() => { document.title = 'Overview · Splashdam' }, [])
  return html`<${Loaded} poll=${usePoll('overview')}>${data => html`
    <div class="two">
      <${Attention} ...${data} showsAll=${showsAll}/>
      <section>
        <h2>Recent changes <a class="link" href=${href('overview/changes')}>Show all</a></h2>
        <ol class="events">${data.changes.map(({ timeMs, subject, text }) => html`
          <li><time>${minute(timeMs)}</time><span><a href=${href(subject.link)}>${subject.name}</a> ${text}</span></li>`)}
        </ol>
        ${!data.changes.length && html`<p class="dim">None so far.</p>`}
      </section>
    </div>
    <${River} ...${data.flow}/>
    <${Figures} ...${data}/>`}<//>`
}

function Attention({ findings, findingCount, counts, showsAll }) {
  const shown = showsAll ? findings : findings.slice(0, FIRST_FINDINGS)
  const watched = Object.entries(counts).map(([kind, total]) => count(total, kind)).join(', ')
  return html`<section>
    <h1>${HEADLINES[findingCount] ?? `${number(findingCount)} things need`} attention</h1>
    ${shown.map(({ level, subject, kind, text, sinceMs }) => html`<article key=${kind + subject.name} class="need ${level.toLowerCase()}">
      <div><b>${subject.name}</b><br/>${text}</div>
      <time>since ${second(sinceMs)}</time>
      <a class="act" href=${href(subject.link)}>${level === 'BAD' ? 'Review' : 'Investigate'}</a>
    </article>`)}
    <p class="note">
      ${shown.length < findings.length && html`<a href=${hrefWith({ all: true })}>Show ${findings.length - shown.length} more</a>. `}
      ${watched ? `Checked: ${watched}.` : 'There is nothing that you may see.'}
    </p>
  </section>`
}

function River({ boxes, links, height, omittedLinks }) {
  const [frame, available] = useSize()
  const columns = [...new Set(boxes.map(box => box.at.x))].sort((a, b) => a - b)
  const labelWidth = Math.max(NARROW_COLUMN, Math.min(WIDE_COLUMN, Math.floor(available / columns.length)))
  const step = Math.max(labelWidth, Math.floor((available - labelWidth) / Math.max(1, columns.length - 1)))
  // In a narrow column, the rate gets a line of its own.
  const secondLine = labelWidth < WIDE_COLUMN ? LINE : 0, letters = Math.floor((labelWidth - 8) / LETTER)
  const stretch = Math.max(0.55 + secondLine / 84, Math.min(1.4, 300 / height))
  const heads = columns.map(x => [...new Set(boxes.filter(box => box.at.x === x).map(box => HEADS[box.kind]))])
  const top = 30 + LINE * Math.max(...heads.map(kinds => kinds.length)) + secondLine
  const place = ({ x, y }) => ({ x: columns.indexOf(x) * step, y: top + y * stretch })
  const { bars, ribbons } = arrange(boxes, links, place, Math.min(66, 84 * stretch - 30 - secondLine))
  return html`<section class="wide" ref=${frame} aria-label="Flow of messages" tabindex="0">
    ${boxes.length ? html`<svg class="river" width=${(columns.length - 1) * step + labelWidth} height=${top + 4 + height * stretch}>
      ${ribbons.map(({ key, way, wide, tone, perSecond }) => html`<g key=${key} class=${tone}>
        <path class="bed" d=${way} stroke-width=${wide}/>
        ${perSecond > 0 && html`<path class="drops" d=${way} style=${pace(perSecond)}/>`}
      </g>`)}
      ${bars.map(bar => html`<${Bar} key=${bar.id} ...${bar} secondLine=${secondLine} letters=${letters}/>`)}
      ${heads.flatMap((kinds, i) => kinds.map((kind, line) => html`<text class="head" x=${i * step} y=${11 + line * LINE}>${kind}</text>`))}
    </svg>` : html`<p class="empty">No messages are flowing. Producers, applications and consumers appear here when they start.</p>`}
    ${omittedLinks > 0 && html`<p class="note">${count(omittedLinks, 'further connection')} with similar or lower rates are not drawn.</p>`}
  </section>`
}

/** Stacks the ribbons at both sides of each bar. Their width grows with the square root of their rate. */
function arrange(boxes, links, place, tallest) {
  const sum = (some, of) => some.reduce((total, link) => total + of(link), 0)
  const sides = box => [
    links.filter(link => link.to === box.id).sort((a, b) => a.path.at(-2).y - b.path.at(-2).y),
    links.filter(link => link.from === box.id).sort((a, b) => a.path[1].y - b.path[1].y)]
  const scale = Math.min(3, ...boxes.flatMap(sides).map(side => tallest / sum(side, link => Math.sqrt(link.rate))))
  const wide = link => Math.max(2, Math.sqrt(link.rate) * scale)
  const ways = new Map(links.map(link => [link, link.path.map(place)]))
  const bars = boxes.map(box => {
    const [incoming, outgoing] = sides(box)
    const tall = Math.max(6, sum(incoming, wide), sum(outgoing, wide))
    for (const [side, end] of [[incoming, -1], [outgoing, 0]]) {
      side.forEach((link, i) => { ways.get(link).at(end).y += sum(side.slice(0, i), wide) + (wide(link) - sum(side, wide)) / 2 })
    }
    const perSecond = box.rate ?? sum(incoming.length ? incoming : outgoing, link => link.rate)
    return { ...box, ...place(box.at), tall, perSecond, tone: box.level?.toLowerCase() }
  })
  const ribbons = links.map(link => ({
    key: link.from + link.to, way: curve(ways.get(link)), wide: wide(link), perSecond: link.rate, tone: bars.find(bar => bar.id === link.to).tone
  }))
  return { bars, ribbons }
}

function Bar({ subject: { name, link }, x, y, tall, perSecond, lagMs, tone, secondLine, letters }) {
  const note = lagMs >= 1000 ? `${duration(lagMs)} lag` : tone && 'needs attention'
  const content = html`<g class=${tone}>
    <title>${name}</title>
    <rect x=${x} y=${y - tall / 2} width="5" height=${tall} rx="1.5"/>
    <text x=${x} y=${y - tall / 2 - 8 - secondLine}>
      ${shorten(name, secondLine ? letters : note ? 14 : 22)}
      <tspan ...${secondLine ? { x, dy: secondLine } : { dx: 7 }}>${rate(perSecond)}</tspan><tspan dx="7" class="toned">${note}</tspan>
    </text>
  </g>`
  return link ? html`<a href=${href(link)}>${content}</a>` : content
}

function Figures({ history: { messagesIn, lagMs, produceP99Ms, diskUsage }, highestLag, findings }) {
  const isLagging = highestLag && findings.some(({ subject }) => subject.link.split('?')[0] === highestLag.link)
  return html`<section class="figures">
    ${messagesIn && html`<${Figure} name="Messages in" note="per second" points=${messagesIn} format=${rough}/>`}
    ${lagMs && html`<${Figure} name="Highest lag: ${highestLag.name}" points=${lagMs} format=${duration} tone=${isLagging ? 'slow' : null}/>`}
    ${produceP99Ms && html`<${Figure} name="Produce latency, p99" points=${produceP99Ms} format=${duration}/>`}
    ${diskUsage && html`<${Figure} name="Disk usage" note=${forecast(diskUsage)} points=${diskUsage} format=${percent} max=${1}/>`}
  </section>`
}

function forecast({ timesMs, values }) {
  const spanMs = timesMs.at(-1) - timesMs[0], growth = values.at(-1) - values[0]
  return spanMs > 600_000 && growth >= 0.003 ? `full in ${duration((1 - values.at(-1)) / growth * spanMs)} at this rate` : ''
}

const CHANGE_COLUMNS = [
  { title: 'Time', cell: change => second(change.timeMs) },
  { title: 'Name', cell: ({ subject }) => html`<a href=${href(subject.link)}>${subject.name}</a>` },
  { title: 'Change', class: 'wrap', cell: change => change.text }]

const Changes = () => html`
  <${Title} name="Changes" facts=${['The last 500 that this node has seen']}/>
  <${Loaded} poll=${usePoll('changes', listParams())}>${changes => html`
    <${Listing} label="changes" of=${changes} columns=${CHANGE_COLUMNS} id=${JSON.stringify} empty="None so far."/>`}<//>`
