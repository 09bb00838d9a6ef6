// The brokers, the partitions in trouble, and the replicas that are moving.
import { html, useState } from '../lib/ui.js'
import { post, usePoll } from '../lib/api.js'
import { href, path } from '../lib/route.js'
import { bytes, count, number, percent, second } from '../lib/format.js'
import { Action, Dialog, Facts, Loaded, Title } from '../lib/parts.js'
import { Listing, listParams, Table } from '../lib/table.js'
import { nameOf, Plan } from './plan.js'

const PARTITION = { title: 'Partition', cell: row => html`<a href=${href(path`topics/${row.topic}/partitions`)}>${nameOf(row)}</a>` }

const TROUBLE_COLUMNS = [
  PARTITION,
  { title: 'State', cell: row => html`<span class="toned">${row.label}</span>` },
  { title: 'Details', class: 'wrap', cell: row => row.detail }]

export default function Nodes() {
  const poll = usePoll('nodes', listParams())
  const [{ Open, drain }, setDialog] = useState({})
  const { clusterId, self, isCluster, nodes, findings, troubles, copies } = poll.data ?? {}
  const canPlan = nodes?.length > 1 && copies.partitions === 0
  const facts = nodes && [isCluster ? count(nodes.length, 'broker') : 'A single node', `cluster ${clusterId}`]
  return html`<${Title} name="Nodes" facts=${facts}>
      ${canPlan && html`<${Action} onClick=${() => setDialog({ Open: Plan })}>Balance…<//>`}
    <//>
    <${Loaded} poll=${poll}>${() => html`
      ${findings.map(({ level, subject, kind, text, sinceMs }) => html`<article class="need ${level.toLowerCase()}">
        <div><b>${subject.name}</b><br/>${text}</div><time>since ${second(sinceMs)}</time>
        ${kind === 'replicas.throttled' && html`<${Action} onClick=${() => setDialog({ Open: RemoveThrottles })}>Remove…<//>`}
      </article>`)}
      <ul class="brokers">${nodes.map(node => html`<${Broker} key=${node.id} ...${node} isSelf=${isCluster && node.id === self}
        tone=${findings.find(({ subject }) => subject.name === `node ${node.id}`)?.level.toLowerCase()}
        onDrain=${canPlan && node.replicas > 0 && (() => setDialog({ Open: Plan, drain: node.id }))}/>`)}
      </ul>
      ${copies.partitions > 0 && html`<${Copies} ...${copies} onCancel=${() => setDialog({ Open: Cancel })}/>`}
      <h2>Partitions that need attention</h2>
      <${Listing} label="partitions" of=${troubles} columns=${TROUBLE_COLUMNS} id=${row => nameOf(row) + row.detail}
        tone=${row => ['REPAIRING', 'UNDER_REPLICATED'].includes(row.kind) ? 'slow' : 'bad'}
        empty="No partition is offline, under-replicated or damaged."/>`}<//>
    ${Open && html`<${Open} drain=${drain} onClose=${() => setDialog({})}/>`}`
}

const Bar = ({ part, of }) => html`<span class="gauge"><i style=${{ width: percent(of ? part / of : 0) }}></i></span>`

function Broker({ id, state, isController, isSelf, rack, addresses, leaders, replicas, bytes: size, disk, tone, onDrain }) {
  const used = disk && disk.totalBytes - disk.usableBytes
  return html`<li class=${tone}>
    <h2>Node ${id}${onDrain && html`<${Action} class="link" aria-label="Drain node ${id}" onClick=${onDrain}>Drain…<//>`}</h2>
    <p class="dim"><span class="toned">${state}</span>${isController && ' · active controller'}${isSelf && ' · this console'}</p>
    <${Facts} of=${[addresses.length && ['Address', addresses.join(', ')], rack && ['Rack', rack],
      ['Leaders', number(leaders)], ['Replicas', number(replicas)], ['Logs', bytes(size)],
      disk?.totalBytes > 0 && ['Disk', `${percent(used / disk.totalBytes)} used, ${bytes(disk.usableBytes)} free`]]}/>
    ${disk?.totalBytes > 0 && html`<${Bar} part=${used} of=${disk.totalBytes}/>`}
  </li>`
}

const COPY_COLUMNS = [
  PARTITION,
  { title: 'On nodes', cell: row => row.from.join(', ') },
  { title: 'Copying to', cell: row => row.adding.join(', ') },
  { title: 'Copied', isNumber: true, cell: row => `${bytes(row.copiedBytes)} of ${bytes(row.bytes)}` },
  { title: 'Progress', cell: row => html`<${Bar} part=${row.copiedBytes} of=${row.bytes}/>` }]

const Copies = ({ partitions, bytes: total, copiedBytes, isThrottled, largest, onCancel }) => html`
  <h2>Reassignment</h2>
  <div class="tools">
    <p>
      Moving ${count(partitions, 'partition')}${isThrottled && ' with a throttle'}: <b>${bytes(total - copiedBytes)}</b> left to copy.
      ${partitions > largest.length && ` These are the ${largest.length} largest.`}
    </p>
    <${Action} onClick=${onCancel}>Cancel the reassignment…<//>
  </div>
  <${Table} label="moving partitions" rows=${largest} columns=${COPY_COLUMNS} id=${nameOf}/>`

const Cancel = ({ onClose }) => html`<${Dialog} title="Cancel the reassignment" confirm="Stop copying" isDangerous onClose=${onClose}
  onConfirm=${() => post('reassignment/cancel', {})}>
  <p>All partitions that are still moving keep their old replicas. Those that have arrived stay on their new nodes.</p>
<//>`

const RemoveThrottles = ({ onClose }) => html`<${Dialog} title="Remove the throttles" confirm="Remove" onClose=${onClose}
  onConfirm=${() => post('reassignment/remove-throttles', {})}>
  <p>Replicas that fall behind will catch up at full speed again.</p>
<//>`
