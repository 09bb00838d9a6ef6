// Open transactions, the oldest first, and their abort.
import { html, useState } from '../lib/ui.js'
import { post, usePoll } from '../lib/api.js'
import { href, path } from '../lib/route.js'
import { count, duration, number, timestamp } from '../lib/format.js'
import { Action, Dialog, Facts, Loaded, Title } from '../lib/parts.js'
import { Listing, listParams } from '../lib/table.js'

const MAX_NAMES = 3

const some = (all, show) => html`${all.slice(0, MAX_NAMES).map((each, index) => [index > 0 && ', ', show(each)])}
  ${all.length > MAX_NAMES && ` and ${number(all.length - MAX_NAMES)} more`}`

const nameOf = ({ topic, partition }) => `${topic}-${partition}`

const COLUMNS = [
  { title: 'Transactional id', cell: row => html`<b title=${row.transactionalId}>${row.transactionalId}</b>` },
  { title: 'Open for', isNumber: true, cell: row => html`<span class="toned">${duration(row.ageMs)}</span>` },
  { title: 'Timeout', isNumber: true, cell: row => duration(row.timeoutMs) },
  { title: 'Holds back', isNumber: true, cell: row => count(row.heldOffsets, 'offset') },
  { title: 'Partitions', class: 'wrap names', cell: row => some(row.partitions, each => html`
    <a href=${href(path`topics/${each.topic}`, { partition: each.partition })}>${nameOf(each)}</a>`) },
  { title: 'Blocks groups', class: 'wrap names', cell: row => some(row.groups, id => html`<a href=${href(path`groups/${id}`)}>${id}</a>`) }]

export default function Transactions() {
  const poll = usePoll('transactions', listParams())
  const [aborting, setAborting] = useState()
  const end = {
    title: 'End', isNumber: true,
    cell: row => row.state === 'Ongoing'
      ? html`<${Action} class="link" aria-label="Abort ${row.transactionalId}" onClick=${() => setAborting(row)}>Abort…<//>`
      : row.state === 'PrepareCommit' ? 'Committing' : 'Aborting'
  }
  return html`<${Title} name="Transactions" facts=${[poll.data && count(poll.data.transactions.total, 'open transaction')]}/>
    <${Loaded} poll=${poll}>${({ transactions, hanging, isComplete }) => html`
      ${!isComplete && html`<p class="notice slow">A coordinator or leader has not reported, so this list may be incomplete.</p>`}
      ${hanging.map(({ subject, text }) => html`<p class="notice bad"><b>${subject.name}</b><br/>${text}</p>`)}
      <${Listing} label="transactions" of=${transactions} columns=${[...COLUMNS, end]} id=${row => row.transactionalId}
        tone=${row => row.isOverdue ? 'slow' : null} empty="No transaction is open."/>
      ${transactions.total > 0 && html`<p class="dim">
        A transaction hides its own records and all later ones, but only from consumers with <code>isolation.level=read_committed</code>.
      </p>`}`}<//>
    ${aborting && html`<${Abort} transaction=${aborting} onClose=${() => setAborting()}/>`}`
}

/** The request names the transaction that was on the screen, so it cannot hit a later one of the same producer. */
function Abort({ transaction: { transactionalId, producerId, epoch, startMs, coordinator, partitions }, onClose }) {
  return html`<${Dialog} title="Abort the transaction of ${transactionalId}" confirm="Abort" isDangerous onClose=${onClose}
    onConfirm=${() => post('transactions/abort', { transactionalId, producerId, epoch, startMs })}>
    <${Facts} of=${[['Began', timestamp(startMs)], ['Partitions', some(partitions, nameOf)],
      ['Producer id', `${producerId}, epoch ${epoch}`], ['Coordinator', `node ${coordinator}`]]}/>
    <p>Its records are discarded, and consumers continue. The producer gets the same error as after a timeout.</p>
    <p class="notice slow">If the application expects to commit it after a restart, as Flink does, these records are lost.</p>
  <//>`
}
