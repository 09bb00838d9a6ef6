// The applications, and the views of one of them.
import { html, useEffect, useSession } from '../lib/ui.js'
import { usePoll } from '../lib/api.js'
import { href, hrefWith, path, setParams } from '../lib/route.js'
import { bytes, count, duration, number, rate, rough, timestamp, words } from '../lib/format.js'
import { Facts, Loaded, Title } from '../lib/parts.js'
import { Listing, listParams, Table } from '../lib/table.js'
import { endLook, lookParams, Records } from './records.js'
import { Topology } from './topology.js'
import { Totals } from './totals.js'

export default ({ path: [id, view], params }) => id ? html`<${Application} id=${id} view=${view} params=${params}/>` : html`<${List}/>`

const COLUMNS = [
  { title: 'Application', sort: 'name', cell: row => html`<a href=${href(path`streams/${row.id}`)}>${row.id}</a>` },
  { title: 'State', cell: row => words(row.state) },
  { title: 'Instances', isNumber: true, cell: row => row.instances },
  { title: 'Tasks', isNumber: true, cell: row => row.tasks },
  { title: 'Input', sort: 'rate', isNumber: true, cell: row => rate(row.rate) },
  { title: 'Lag', sort: 'lagMs', isNumber: true, cell: row => duration(row.lagMs) },
  { title: 'Library', cell: row => row.library },
  { title: 'Needs attention', class: 'wrap toned', cell: row => row.finding?.text }]

function List() {
  const poll = usePoll('streams', listParams())
  if (poll.data?.total === 1 && location.hash === href('streams')) location.replace(href(path`streams/${poll.data.rows[0].id}`))
  return html`<${Title} name="Streams" facts=${[poll.data && count(poll.data.total, 'application')]}/>
    <${Loaded} poll=${poll}>${list => html`
      <${Listing} label="applications" of=${list} columns=${COLUMNS} id=${row => row.id} tone=${row => row.finding?.level.toLowerCase()}
        empty="No application is running. Those of Apache Kafka Streams appear from version 4.4, with group.protocol=streams."/>`}<//>`
}

function Application({ id, view, params }) {
  const base = path`streams/${id}`
  const [View, resource, query] = view === 'tasks' ? [Tasks, `${base}/tasks`, listParams()]
    : view === 'totals' ? [Totals, `${base}/totals`]
    : view === 'records' ? [Records, `${base}/records`, lookParams(params)]
    : view === 'stores' ? [Stores, `${base}/stores`] : [Topology, base, params]
  const poll = usePoll(resource, query)
  useEffect(() => view === 'records' ? endLook : undefined, [view])
  const app = poll.data?.application
  const { hasBroker } = useSession()
  const facts = app && [words(app.state), count(app.instances, 'instance'), count(app.tasks, 'task'),
    app.guarantee.replace('_v2', '').replaceAll('_', '-'), app.library]
  const tabs = [['Topology', href(base), View === Topology], ['Totals', href(`${base}/totals`), View === Totals],
    ['Records', href(`${base}/records`, { step: params.step }), View === Records],
    ['Tasks', href(`${base}/tasks`), View === Tasks], ['Stores', href(`${base}/stores`), View === Stores],
    hasBroker && app?.deadLetterTopic && ['Errors', href(path`errors/${app.deadLetterTopic}`)]]
  return html`<${Title} name=${id} facts=${facts} tabs=${tabs}/>
    <${Loaded} poll=${poll}>${data => html`<${View} key=${id} ...${data} params=${params}/>`}<//>`
}

const INSTANCE_COLUMNS = [
  { title: 'Host', cell: row => row.host },
  { title: 'State', class: 'wrap toned', cell: row => `${words(row.state)}${row.failure && `: ${row.failure}`}` },
  { title: 'Threads', isNumber: true, cell: row => number(row.threads) },
  { title: 'Tasks', isNumber: true, cell: row => row.tasks },
  { title: 'Library', cell: row => row.library },
  { title: 'Id', class: 'dim', cell: row => row.id }]

const TASK_COLUMNS = [
  { title: 'Task', cell: row => row.id },
  { title: 'Host', cell: row => row.host },
  { title: 'Lag', sort: 'lag', isNumber: true, cell: row => number(row.lag) },
  { title: 'Lag in time', isNumber: true, cell: row => duration(row.lagMs) },
  { title: 'Watermark or stream time', sort: 'streamTimeMs', isNumber: true, cell: row => timestamp(row.streamTimeMs) },
  { title: 'State size', sort: 'stateBytes', isNumber: true, cell: row => bytes(row.stateBytes || null) },
  { title: 'Waiting', sort: 'waitingMs', class: 'wrap toned', cell: row => row.waitingFor && `${duration(row.waitingMs)} for ${row.waitingFor}` }]

const Tasks = ({ instances, tasks }) => html`
  <${Listing} label="tasks" of=${tasks} columns=${TASK_COLUMNS} id=${row => row.id + row.host} tone=${row => row.waitingFor && 'slow'}
    empty="No task is running."/>
  <h2>Instances</h2>
  <${Table} label="instances" rows=${instances} columns=${INSTANCE_COLUMNS} id=${row => row.id} tone=${row => row.failure && 'bad'}/>
  <h2>Settings</h2>
  <${Facts} of=${Object.entries(instances[0].settings).sort()}/>`

const STORE_COLUMNS = [
  { title: 'Store', cell: row => html`<a href=${hrefWith({ store: row.name, key: null, next: null })}>${row.name}</a>` },
  { title: 'Entries, estimated', isNumber: true, cell: row => rough(row.entries) },
  { title: 'Size', isNumber: true, cell: row => bytes(row.bytes) },
  { title: 'Changelog', cell: row => row.changelog && html`<a href=${href(path`topics/${row.changelog}`)}>${row.changelog}</a>` }]

function Stores({ application, stores, nodes, params: { store = stores[0]?.name, key, next, node } }) {
  const poll = usePoll(store && path`streams/${application.id}/stores/${store}`, { key, next, node }, 3000)
  const lookUp = event => {
    event.preventDefault()
    setParams({ key: event.target.elements.key.value, next: null })
  }
  const columns = ([first = {}]) => Object.keys(first).map(name => ({
    title: words(name), class: name === 'value' ? 'wrap' : null,
    cell: row => ['start', 'end', 'validFrom'].includes(name) ? timestamp(Number(row[name])) : row[name]
  }))
  return html`
    <${Table} label="stores" rows=${stores} columns=${STORE_COLUMNS} id=${row => row.name} selected=${store} empty="It has no stores."/>
    ${store && html`<form class="tools" key=${store} onSubmit=${lookUp}>
      <h2>${store}</h2>
      <input name="key" type="search" aria-label="Key" placeholder="Key" defaultValue=${key}/><button class="act">Look up</button>
      ${nodes.length > 1 && !key && html`<select aria-label="Node" value=${node ?? nodes[0]}
        onChange=${event => setParams({ node: event.target.value, next: null })}>
        ${nodes.map(each => html`<option value=${each}>Rows on node ${each}</option>`)}
      </select>`}
      <span class="pages">
        ${next && html`<a class="act" href=${hrefWith({ next: null })}>First</a>`}
        ${poll.data?.next && !key && html`<a class="act" href=${hrefWith({ next: poll.data.next })}>Next</a>`}
      </span>
    </form>
    ${poll.error ? html`<p class="empty">${poll.error.message}</p>` : html`<${Loaded} poll=${poll}>${({ rows }) => html`
      <${Table} label="rows" rows=${rows} columns=${columns(rows)} id=${row => rows.indexOf(row)} empty="The store is empty."/>`}<//>`}`}`
}
