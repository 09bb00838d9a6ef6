// The list of topics, and the page of one topic with its tabs.
import { html, useSession, useState } from '../lib/ui.js'
import { post, usePoll } from '../lib/api.js'
import { href, path, setParams } from '../lib/route.js'
import { bytes, count, duration, number, rate, rough } from '../lib/format.js'
import { Action, Dialog, Loaded, Title } from '../lib/parts.js'
import { Listing, listParams } from '../lib/table.js'
import { Messages } from './messages.js'
import { Subjects } from './schemas.js'
import { Settings } from './settings.js'

export default ({ path: [name, tab], params }) => name
  ? html`<${Topic} key=${name} name=${name} tab=${tab}/>`
  : html`<${List} internal=${params.internal === 'true'}/>`

const atLeast = (topic, figure) => `${topic.unknownPartitions ? 'at least ' : ''}${figure}`

const traits = topic => [topic.isInternal && 'internal', topic.keepsEverything ? 'kept forever' : topic.isCompacted && 'compacted'].filter(Boolean).join(', ')

const growth = topic => topic.keepsEverything ? `${bytes(Math.round(topic.bytesPerDay))} a day` : ''

const COLUMNS = [
  { title: 'Topic', sort: 'name', cell: row => html`
    <a href=${href(path`topics/${row.name}`)} title=${row.name}>${row.name}</a> <span class="dim">${traits(row)}</span>` },
  { title: 'Messages in', sort: 'rate', isNumber: true, cell: row => rate(row.rate) },
  { title: 'Size', sort: 'bytes', isNumber: true, cell: row => atLeast(row, bytes(row.bytes)) },
  { title: 'Growth', isNumber: true, cell: growth },
  { title: 'Offsets', sort: 'offsets', isNumber: true, cell: row => atLeast(row, rough(row.offsets)) },
  { title: 'Partitions', sort: 'partitions', isNumber: true, cell: row => number(row.partitions) },
  { title: 'Replicas', isNumber: true, cell: row => row.replicas }]

function List({ internal }) {
  const poll = usePoll('topics', { ...listParams(), internal })
  const [isCreating, setCreating] = useState(false)
  return html`<${Title} name="Topics" facts=${[poll.data && count(poll.data.total, 'topic')]}>
      <${Action} onClick=${() => setCreating(true)}>Create a topic…<//>
    <//>
    <${Loaded} poll=${poll}>${list => html`
      <${Listing} label="topics" of=${list} columns=${COLUMNS} id=${row => row.name} empty="There are no topics yet.">
        <label>
          <input type="checkbox" checked=${internal} onChange=${() => setParams({ internal: !internal, skip: null })}/> Show internal topics
        </label>
      <//>`}<//>
    ${isCreating && html`<${Create} onClose=${() => setCreating(false)}/>`}`
}

function Create({ onClose }) {
  const [form, setForm] = useState({})
  const field = key => ({ onInput: ({ target }) => setForm({ ...form, [key]: target.value }) })
  async function create() {
    const { name, partitions, replicas, isCompacted } = form
    const settings = isCompacted ? { 'cleanup.policy': 'compact' } : {}
    await post('topics', { name, partitions: Number(partitions) || null, replicas: Number(replicas) || null, settings })
    location.hash = href(path`topics/${name}`)
  }
  return html`<${Dialog} title="Create a topic" confirm="Create" onConfirm=${create} onClose=${onClose}>
    <label>Name<input required spellcheck=${false} ...${field('name')}/></label>
    <div class="fields">
      <label>Partitions<input type="number" min="1" placeholder="Default" ...${field('partitions')}/></label>
      <label>Replicas<input type="number" min="1" placeholder="Default" ...${field('replicas')}/></label>
    </div>
    <label>
      <input type="checkbox" onChange=${({ target }) => setForm({ ...form, isCompacted: target.checked })}/>
      ${' '}Compacted: keep the last record of each key
    </label>
  <//>`
}

const TABS = [
  { id: '', text: 'Messages', View: Messages },
  { id: 'partitions', text: 'Partitions', View: Partitions },
  { id: 'groups', text: 'Consumer groups', View: Groups },
  { id: 'schemas', text: 'Schemas', View: Subjects },
  { id: 'settings', text: 'Settings', View: Settings }]

function Topic({ name, tab }) {
  const base = path`topics/${name}`
  const { data: topic, error } = usePoll(base)
  const current = TABS.find(({ id }) => id === tab) ?? TABS[0]
  const facts = topic && [count(topic.partitions, 'partition'), count(topic.replicas, 'replica'), traits(topic),
    atLeast(topic, bytes(topic.bytes)), growth(topic), rate(topic.rate)]
  const { hasSchemas } = useSession()
  const tabs = TABS.filter(({ id }) => id !== 'schemas' || hasSchemas)
    .map(({ id, text }) => [text, href(id ? `${base}/${id}` : base), id === current.id])
  return html`<${Title} name=${name} facts=${facts} tabs=${tabs}/>
    ${error?.status === 404 ? html`<p class="notice bad" role="alert">${error.message}</p>` : html`<${current.View} topic=${name}/>`}`
}

const behind = row => row.replicas.filter(id => !row.isr.includes(id) && !row.adding.includes(id))

function stateOf(row) {
  if (row.leader < 0) return { tone: 'bad', text: 'Offline' }
  if (row.log?.damage) return { tone: 'bad', text: `Damaged: ${row.log.damage}` }
  if (behind(row).length) return { tone: 'slow', text: `Not in sync on node ${behind(row).join(', ')}` }
  return { text: row.adding.length ? `Copying to node ${row.adding.join(', ')}` : 'In sync' }
}

function Partitions({ topic }) {
  const offset = (title, key) => ({ title, isNumber: true, cell: row => row.log?.[key] ?? '–' })
  const columns = [
    { title: 'Partition', sort: 'partition', cell: ({ partition }) => html`
      <a href=${href(path`topics/${topic}`, { partitions: partition })}>${partition}</a>` },
    { title: 'State', cell: row => html`<span class="toned">${stateOf(row).text}</span>` },
    { title: 'Leader', cell: row => row.leader < 0 ? '–' : row.leader },
    { title: 'Replicas', cell: row => row.replicas.join(', ') },
    offset('Log start offset', 'startOffset'),
    offset('Last stable offset', 'lastStableOffset'),
    offset('High watermark', 'highWatermark'),
    { title: 'Size', sort: 'bytes', isNumber: true, cell: row => bytes(row.log?.bytes) }]
  return html`<${Loaded} poll=${usePoll(path`topics/${topic}/partitions`, listParams())}>${list => html`
    <${Listing} label="partitions" of=${list} columns=${columns} id=${row => row.partition} tone=${row => stateOf(row).tone}/>`}<//>`
}

const GROUP_COLUMNS = [
  { title: 'Group', sort: 'name', cell: row => html`<a href=${href(path`groups/${row.id}`)}>${row.id}</a>` },
  { title: 'State', cell: row => row.isActive ? 'Active' : 'No members' },
  { title: 'Rate', sort: 'rate', isNumber: true, cell: row => rate(row.rate) },
  { title: 'Lag', sort: 'lag', isNumber: true, cell: row => atLeast(row, number(row.lag)) },
  { title: 'Lag in time', isNumber: true, cell: row => duration(row.lagMs) }]

function Groups({ topic }) {
  return html`<${Loaded} poll=${usePoll(path`topics/${topic}/groups`, listParams())}>${list => html`
    <${Listing} label="groups" of=${list} columns=${GROUP_COLUMNS} id=${row => row.id}
      empty="No group has committed offsets for this topic."/>`}<//>`
}
