// The sources and sinks of pipelines.
import { html, useSession } from '../lib/ui.js'
import { usePoll } from '../lib/api.js'
import { href, hrefWith, path } from '../lib/route.js'
import { count, duration, number, rate, words } from '../lib/format.js'
import { Facts, Loaded, Title } from '../lib/parts.js'
import { Listing, listParams } from '../lib/table.js'
import { Chart } from '../lib/chart.js'

const toneOf = ({ state, error }) => error && (state === 'FAILED' || state === 'PAUSED') ? 'bad' : error && 'slow'

const COLUMNS = [
  { title: 'Connector', sort: 'name', cell: row => html`<a href=${hrefWith({ id: row.id })}>${row.name}</a>` },
  { title: 'Pipeline', cell: row => row.pipeline },
  { title: 'State', class: 'toned', cell: row => words(row.state) },
  { title: 'Copies', class: 'wrap', cell: ({ isSource, system, topics }) => isSource ? `${system} → ${topics}` : `${topics} → ${system}` },
  { title: 'Rate', sort: 'rate', isNumber: true, cell: row => rate(row.rate) },
  { title: 'Records', isNumber: true, cell: row => number(row.records) },
  { title: 'Rejected', isNumber: true, cell: row => number(row.rejected) },
  { title: 'Lag', sort: 'lagMs', isNumber: true, cell: row => duration(row.isSource ? null : row.lagMs) }]

export default function Connectors({ params: { id } }) {
  const poll = usePoll('connectors', listParams())
  const details = usePoll(id && path`connectors/${id}`)
  return html`<${Title} name="Connectors" facts=${[poll.data && count(poll.data.total, 'connector')]}/>
    <div class="work">
      <section><${Loaded} poll=${poll}>${list => html`
        <${Listing} label="connectors" of=${list} columns=${COLUMNS} id=${row => row.id} tone=${toneOf} selected=${id}
          empty="No connector is running. The sources and sinks of splashdam serve appear here."/>`}<//>
      </section>
      ${id && html`<aside>
        <a class="close" aria-label="Close" href=${hrefWith({ id: null })}>✕</a>
        <${Loaded} poll=${details}>${data => html`<${Details} ...${data}/>`}<//>
      </aside>`}
    </div>`
}

function Details({ connector, rateHistory }) {
  const { hasBroker } = useSession()
  const { isSource, error, position, deadLetterTopic } = connector
  const link = (screen, name) => html`<div>${hasBroker ? html`<a href=${href(path`${screen}/${name}`)}>${name}</a>` : name}</div>`
  return html`<h2>${connector.name}</h2>
    <p class="dim">${isSource ? 'Source' : 'Sink'} on ${connector.host}</p>
    ${error && html`<p class="notice ${toneOf(connector)}">${error}</p>`}
    <h3>Records: ${rate(connector.rate)}</h3>
    <${Chart} points=${rateHistory} format=${rate} height=${52}/>
    <${Facts} of=${[
      [isSource ? 'Reads' : 'Writes', connector.system],
      [isSource ? 'Writes' : 'Reads', connector.topics.map(topic => link('topics', topic))],
      position && ['Position', position],
      !isSource && ['Lag', `${count(connector.lag, 'record')}, ${duration(connector.lagMs)}`],
      ['Retries', number(connector.retries)],
      deadLetterTopic && ['Dead letters', link('errors', deadLetterTopic)]]}/>`
}
