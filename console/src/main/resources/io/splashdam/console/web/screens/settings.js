// The settings of a topic. Values stay text, because they can have 64 bits.
import { html, useState } from '../lib/ui.js'
import { post, usePoll } from '../lib/api.js'
import { path } from '../lib/route.js'
import { bytes, duration, words } from '../lib/format.js'
import { Action, Dialog, Loaded } from '../lib/parts.js'
import { Listing, listParams } from '../lib/table.js'

const FREQUENT = ['cleanup.policy', 'durability', 'max.message.bytes', 'min.insync.replicas', 'retention.bytes', 'retention.ms']

const rank = ({ name, source }) => source === 'topic' ? 0 : FREQUENT.includes(name) ? 1 : 2

function withUnit({ name, value }) {
  const format = name.endsWith('.ms') ? duration : name.endsWith('.bytes') && bytes
  return format && /^\d{4,15}$/.test(value) && `(${format(Number(value))})`
}

export function Settings({ topic }) {
  const resource = path`topics/${topic}/settings`
  const [edit, setEdit] = useState()
  const { filter = '' } = listParams()
  const action = (verb, setting) => html`<${Action} class="link" aria-label="${verb} ${setting.name}"
    onClick=${() => setEdit({ setting, isReset: verb === 'Reset' })}>${verb}…<//>`
  const columns = [
    { title: 'Setting', cell: row => row.source === 'topic' ? html`<b>${row.name}</b>` : row.name },
    { title: 'Value', cell: row => html`<code>${row.value}</code> <span class="dim">${withUnit(row)}</span>` },
    { title: 'Source', class: 'dim', cell: row => words(row.source) },
    { title: 'Change', cell: row => html`${action('Edit', row)} ${row.source === 'topic' && action('Reset', row)}` },
    { title: 'Description', class: 'dim wrap description', cell: row => row.description }]
  return html`<${Loaded} poll=${usePoll(resource, {}, 5000)}>${({ settings }) => {
      const rows = settings.filter(({ name }) => name.includes(filter.toLowerCase())).sort((a, b) => rank(a) - rank(b))
      return html`<${Listing} label="settings" of=${{ total: rows.length, rows }} columns=${columns} id=${row => row.name}/>`
    }}<//>
    ${edit && html`<${Edit} resource=${resource} ...${edit} onClose=${() => setEdit()}/>`}`
}

/** The server refuses a change that can lose records, and says which, until the user accepts that for this value. */
function Edit({ resource, setting: { name, value: current, description }, isReset, onClose }) {
  const [{ value, losesRecords, acceptsLoss }, setForm] = useState({ value: isReset ? null : current ?? '' })
  const save = () => post(resource, { name, value, acceptsLoss }).catch(failure => {
    setForm({ value, losesRecords: failure.status === 409 })
    throw failure
  })
  const example = name.endsWith('.ms') ? '12h or 7d' : name.endsWith('.bytes') && '64mb or 2gb'
  return html`<${Dialog} title="${isReset ? 'Reset' : 'Change'} ${name}" confirm=${isReset ? 'Reset' : 'Save'} isDangerous=${losesRecords}
    isDisabled=${losesRecords && !acceptsLoss} onConfirm=${save} onClose=${onClose}>
    <p class="dim">${description}</p>
    ${isReset ? html`<p>The default of the brokers will replace <code>${current}</code>.</p>` : html`
      <label>Value${example && `, such as ${example}`}
        <input spellcheck=${false} value=${value} onInput=${event => setForm({ value: event.target.value })}/>
      </label>`}
    ${losesRecords && html`<label>
      <input type="checkbox" onChange=${event => setForm({ value, losesRecords, acceptsLoss: event.target.checked })}/>
      ${' '}I accept the loss of records
    </label>`}
  <//>`
}
