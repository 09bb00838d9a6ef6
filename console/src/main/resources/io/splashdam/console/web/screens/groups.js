// Consumer groups and share groups: their lag, their members, and the reset of their offsets.
import { html, useEffect, useState } from '../lib/ui.js'
import { post, usePoll } from '../lib/api.js'
import { href, path } from '../lib/route.js'
import { count, duration, isoTime, isUtc, number, parseTime, rate, trend, words } from '../lib/format.js'
import { Action, Dialog, Loaded, Title } from '../lib/parts.js'
import { Listing, listParams, Table } from '../lib/table.js'
import { Figure } from '../lib/chart.js'

export default ({ path: [id] }) => id ? html`<${Group} key=${id} id=${id}/>` : html`<${List}/>`

const age = ({ lagMs, mayBeOlder }) => `${mayBeOlder ? 'at least ' : ''}${duration(lagMs)}`
const missed = ({ deleted }) => deleted ? `, and ${number(deleted)} deleted` : ''

const isShare = group => group.type === 'share'
const canReset = group => group.topics.length > 0 && !isShare(group)

const COLUMNS = [
  { title: 'Group', sort: 'name', cell: row => html`<a href=${href(path`groups/${row.id}`)}>${row.id}</a>` },
  { title: 'State', cell: row => words(row.state) },
  { title: 'Topics', cell: row => row.topics.join(', ') },
  { title: 'Rate', sort: 'rate', isNumber: true, cell: row => rate(row.rate) },
  { title: 'Lag', sort: 'lag', isNumber: true, cell: row => `${row.unknownPartitions ? 'at least ' : ''}${number(row.lag)}${missed(row)}` },
  { title: 'Lag in time', sort: 'lagMs', isNumber: true, cell: row => html`<span class="toned">${age(row)}</span>` },
  { title: 'Trend', sort: 'growth', isNumber: true, cell: row => trend(row.growth) }]

function List() {
  const poll = usePoll('groups', listParams())
  const [resetting, setResetting] = useState()
  const reset = {
    title: 'Offsets', isNumber: true,
    cell: row => canReset(row) && html`<${Action} class="link" aria-label="Reset ${row.id}" onClick=${() => setResetting(row)}>Reset…<//>`
  }
  return html`<${Title} name="Groups" facts=${[poll.data && count(poll.data.total, 'consumer group')]}/>
    <${Loaded} poll=${poll}>${list => html`
      <${Listing} label="groups" of=${list} columns=${[...COLUMNS, reset]} id=${row => row.id} tone=${row => row.needsAttention ? 'slow' : null}
        empty="There are no consumer groups."/>`}<//>
    ${resetting && html`<${Reset} group=${resetting} onClose=${() => setResetting()}/>`}`
}

const nameOf = ({ topic, partition }) => `${topic}-${partition}`

const SHARE_COLUMNS = [
  { title: 'Exhausted', isNumber: true, cell: row => number(row.exhausted) },
  { title: 'Members', isNumber: true, cell: row => row.members }]

const partitionColumns = group => [
  { title: 'Topic', sort: 'name', cell: ({ topic, partition, offset, lag }) => html`
    <a href=${href(path`topics/${topic}`, lag > 0 && offset >= 0 ? { partition, offset } : { partitions: partition })}>${topic}</a>` },
  { title: 'Partition', isNumber: true, cell: row => row.partition },
  { title: isShare(group) ? 'Start offset' : 'Committed offset', isNumber: true, cell: row => row.offset < 0 ? 'none' : row.offset },
  { title: 'High watermark', isNumber: true, cell: row => row.highWatermark < 0 ? 'unknown' : row.highWatermark },
  { title: 'Lag', sort: 'lag', isNumber: true, cell: row => number(row.highWatermark < 0 ? null : row.lag) + missed(row) },
  { title: 'Lag in time', sort: 'lagMs', isNumber: true, cell: row => age(row.highWatermark < 0 ? {} : row) },
  ...(isShare(group) ? SHARE_COLUMNS : [{ title: 'Client', cell: row => row.clientId }])]

const MEMBER_COLUMNS = [
  { title: 'Client', cell: row => row.clientId },
  { title: 'Host', cell: row => row.host },
  { title: 'Assigned', isNumber: true, cell: row => row.assigned },
  { title: 'Member id', class: 'dim', cell: row => row.id }]

function Group({ id }) {
  const poll = usePoll(path`groups/${id}`, listParams())
  const [isResetting, setResetting] = useState(false)
  const { group, memberCount } = poll.data ?? {}
  const tone = group?.needsAttention ? 'slow' : null
  const facts = group && [words(group.state), memberCount >= 0 && count(memberCount, 'member'),
    isShare(group) ? 'share group' : `${group.type} protocol`, `coordinator ${group.coordinator}`]
  return html`<${Title} name=${id} facts=${facts}>
      ${group?.isApplication && html`<a class="act" href=${href(path`streams/${id}`)}>View topology</a>`}
      ${group && canReset(group) && html`<${Action} onClick=${() => setResetting(true)}>Reset offsets…<//>`}
    <//>
    <${Loaded} poll=${poll}>${({ partitions, members, lagHistory, lagMsHistory }) => html`
      ${group.isBlocked && html`<p class="notice slow">
        The next record belongs to an open transaction, for which read_committed consumers wait.${' '}
        <a class="link" href=${href('transactions')}>Show the transactions</a>
      </p>`}
      ${group.exhausted > 0 && html`<p class="notice slow">
        The group has given up ${count(group.exhausted, 'record')} after the last allowed delivery.
      </p>`}
      <section class="figures">
        <${Figure} name="Lag in records" note=${trend(group.growth)} points=${lagHistory} format=${number} height=${72} tone=${tone}/>
        <${Figure} name="Lag in time" points=${lagMsHistory} format=${duration} height=${72} tone=${tone}/>
      </section>
      <${Listing} label="partitions" of=${partitions} columns=${partitionColumns(group)} id=${nameOf}
        empty=${isShare(group) ? 'The group has not fetched records.' : 'The group has not committed offsets.'}/>
      ${memberCount > 0 && html`<h2>${memberCount > members.length ? `The first ${members.length} members` : 'Members'}</h2>
        <${Table} label="members" rows=${members} columns=${MEMBER_COLUMNS} id=${row => row.id}/>`}`}<//>
    ${isResetting && html`<${Reset} group=${group} onClose=${() => setResetting(false)}/>`}`
}

const TARGETS = [[5, '5 minutes ago'], [60, '1 hour ago'], [1440, '1 day ago'], ['time', 'A time'], ['earliest', 'The beginning'], ['latest', 'The end']]

const MOVE_COLUMNS = [
  { title: 'Partition', cell: nameOf },
  { title: 'Offset now', isNumber: true, cell: move => move.from },
  { title: 'New offset', isNumber: true, cell: move => move.to },
  { title: 'Effect', isNumber: true, cell: ({ from, to }) => from === to ? 'none' : `${to < from ? 'repeats' : 'skips'} ${number(Math.abs(to - from))}` }]

function Reset({ group, onClose }) {
  const ago = minutes => isoTime(Date.now() - minutes * 60_000).slice(0, 19)
  const [form, setForm] = useState({ target: '60', time: ago(60), topic: '' })
  const [result, setResult] = useState({})
  const { plan, error } = result.form === form ? result : {}
  const isByTime = !['earliest', 'latest'].includes(form.target)
  useEffect(() => {
    const running = new AbortController()
    const target = { to: isByTime ? 'time' : form.target, timeMs: isByTime ? parseTime(form.time) : null, topic: form.topic || null }
    const load = () => post(path`groups/${group.id}/reset-plan`, target, running.signal).then(next => {
      setResult({ form, plan: next })
      if (next.obstacle) setTimeout(load, 2000)
    }, failure => running.signal.aborted || setResult({ form, error: failure.message }))
    load()
    return () => running.abort()
  }, [form])
  const total = sign => plan?.moves.reduce((sum, { from, to }) => sum + Math.max(0, sign * (to - from)), 0)
  const choose = ({ target: { value } }) => setForm({ ...form, target: value, time: isNaN(value) ? form.time : ago(value) })
  return html`<${Dialog} title="Reset the offsets of ${group.id}" confirm="Reset offsets" isDangerous=${total(1) > 0} onClose=${onClose}
    isDisabled=${!plan || plan.obstacle !== ''} onConfirm=${() => post(path`groups/${group.id}/reset`, { moves: plan.moves })}>
    <div class="fields">
      <label>To<select value=${form.target} onChange=${choose}>${TARGETS.map(([id, text]) => html`<option value=${id}>${text}</option>`)}</select></label>
      ${isByTime && html`<label>Time${isUtc() && ' (UTC)'}<input type="datetime-local" step="1" value=${form.time}
        onChange=${event => setForm({ ...form, target: 'time', time: event.target.value })}/></label>`}
      ${group.topics.length > 1 && html`<label>Topic<select onChange=${event => setForm({ ...form, topic: event.target.value })}>
        <option value="">All inputs</option>${group.topics.map(topic => html`<option>${topic}</option>`)}
      </select></label>`}
    </div>
    ${plan && html`<${Table} label="new offsets" rows=${plan.moves} columns=${MOVE_COLUMNS} id=${nameOf}/>
      <p>The group will read ${count(total(-1), 'offset')} again${total(1) > 0 && html`, and <b class="bad">skip ${number(total(1))}</b>`}.</p>
      ${plan.warnings.map(warning => html`<p class="notice slow">${warning}</p>`)}`}
    ${(error || plan?.obstacle) && html`<p class="notice bad" role="alert">${error || plan.obstacle}</p>`}
  <//>`
}
