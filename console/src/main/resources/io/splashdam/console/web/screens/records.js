// The next records that enter and leave one step of an application.
import { html } from '../lib/ui.js'
import { setParams } from '../lib/route.js'
import { count, timestamp } from '../lib/format.js'
import { Table } from '../lib/table.js'

const newId = () => Math.random().toString(36).slice(2)

// The id is not in the address, so that a shared link begins a look of its own.
let look = newId()

/** Returns the parameters of the request. */
export const lookParams = ({ step }) => ({ step, look })

/** Makes the next request begin a new look. */
export const endLook = () => { look = newId() }

const text = content => content == null ? html`<i class="dim">null</i>` : html`<code>${content || '""'}</code>`

const item = ({ key, window, value, timestampMs, origin }) => html`<div class="item">
  <b>${text(key)}</b> ${text(value)}
  ${window && html`<div class="dim">window ${timestamp(window.startMs)} to ${timestamp(window.endMs)}</div>`}
  <div class="dim">time ${timestamp(timestampMs)}${origin && ` · ${origin}`}</div>
</div>`

const outputsOf = ({ input, outputs, omittedOutputs, note }) => html`
  ${outputs.map(output => JSON.stringify(output) === JSON.stringify(input) ? html`<div class="dim">unchanged</div>` : item(output))}
  ${omittedOutputs > 0 && html`<div class="dim">and ${count(omittedOutputs, 'more record')}</div>`}
  ${note && html`<div class="toned">${note}</div>`}`

const COLUMNS = [
  { title: 'Task', class: 'dim', cell: row => row.task },
  { title: 'In', class: 'wrap', cell: row => row.input ? item(row.input) : html`<span class="dim">an earlier or unknown input</span>` },
  { title: 'Out', class: 'wrap', cell: outputsOf }]

export function Records({ steps, node, entries, isComplete, otherHosts, elsewhere, isAvailable }) {
  const begin = changes => {
    endLook()
    setParams(changes)
  }
  return html`
    ${otherHosts.length > 0 && html`<p class="notice">
      This console cannot show the records of the ${otherHosts.length > 1 ? 'processes' : 'process'} ${otherHosts.join(', ')}.
      A pipeline shows them in the console of its own process, whose address <code>serve</code> prints, or with <code>--look STEP</code>.
      For other applications, only the topics can be viewed.
    </p>`}
    ${elsewhere && !otherHosts.length && html`<p class="notice">${elsewhere} The console of that process shows its records.</p>`}
    ${isAvailable && html`<div class="tools">
      <select aria-label="Step" value=${node} onChange=${event => begin({ step: event.target.value })}>
        ${steps.map(step => html`<option value=${step.node}>${step.label}</option>`)}
      </select>
      <button class="act" onClick=${() => begin({})}>Show the next records</button>
      <span class="dim" role="status">${isComplete ? 'This look is complete.' : 'Waiting for records…'}</span>
    </div>
    <div class="records"><${Table} label="records" rows=${entries} columns=${COLUMNS} id=${row => entries.indexOf(row)}
      tone=${row => row.reason && !row.outputs.length ? 'slow' : null}
      empty=${`No record has reached this step${elsewhere ? ' in this process' : ''} since the look began.`}/></div>`}`
}
