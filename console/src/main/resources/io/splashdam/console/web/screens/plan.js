// Shows the plan of a reassignment, and starts exactly its moves.
import { html, useEffect, useState } from '../lib/ui.js'
import { post } from '../lib/api.js'
import { bytes, count } from '../lib/format.js'
import { Dialog } from '../lib/parts.js'
import { Table } from '../lib/table.js'

export const nameOf = ({ topic, partition }) => `${topic}-${partition}`

const COLUMNS = [
  { title: 'Partition', cell: nameOf },
  { title: 'Nodes now', cell: move => move.from.join(', ') },
  { title: 'Afterwards', cell: move => move.to.join(', ') },
  { title: 'To copy', isNumber: true, cell: move => move.to.every(id => move.from.includes(id)) ? 'new leader only' : bytes(move.bytes) }]

/** Without `drain`, the id of a node, the plan balances the cluster. */
export function Plan({ drain, onClose }) {
  const [{ plan, error }, setResult] = useState({})
  const [megabytes, setMegabytes] = useState('')
  useEffect(() => {
    post('reassignment/plan', { drain }).then(next => setResult({ plan: next }), failure => setResult({ error: failure.message }))
  }, [])
  const hasMoves = plan?.moves.length > 0
  const start = () => post('reassignment/start', { moves: plan.moves, bytesPerSecond: megabytes ? Math.round(megabytes * 1e6) : null })
  return html`<${Dialog} title=${drain == null ? 'Balance replicas and leaders' : `Move all replicas off node ${drain}`}
    confirm=${hasMoves && 'Start'} onConfirm=${start} onClose=${onClose}>
    ${error ? html`<p class="notice bad" role="alert">${error}</p>` : !hasMoves && html`
      <p>${plan ? 'No replica has to move.' : 'Planning…'}</p>`}
    ${hasMoves && html`
      <p>The plan changes ${count(plan.moves.length, 'partition')} and copies <b>${bytes(plan.bytes)}</b>.</p>
      <${Table} label="moves" rows=${plan.moves.toSorted((a, b) => b.bytes - a.bytes)} columns=${COLUMNS} id=${nameOf}/>
      ${plan.omitted > 0 && html`<p class="notice slow">Plan again afterwards for the other ${count(plan.omitted, 'partition')}.</p>`}
      <label>Throttle per node, in MB/s
        <input type="number" min="0.001" step="any" placeholder="No limit" onInput=${event => setMegabytes(event.target.value)}/>
      </label>
      <p class="dim">A throttle must exceed what producers write to these partitions. It is removed at the end.</p>`}
  <//>`
}
