// The controls of a search, which only change the parameters of the URL.
import { html, useLayoutEffect, useRef, useState } from '../lib/ui.js'
import { hrefWith, setParams } from '../lib/route.js'
import { isoTime, minute, parseTime } from '../lib/format.js'
import { Action, Dialog, Facts } from '../lib/parts.js'
import { FormatChoice, Produce } from './produce.js'

const RANGES = [['', 'Any time'], ['15', 'Last 15 minutes'], ['120', 'Last 2 hours'], ['1440', 'Last 24 hours'], ['10080', 'Last 7 days']]

const EXAMPLES = [
  ['oak table', 'Text in the key, value or headers, in any case'],
  ['key = o-17', 'Also !=, <, <=, >, >= and contains'],
  ['value.address.city = "New York"', 'A field of JSON'],
  ['value.lines.count > 3', 'Any element of an array; lines[0] is the first'],
  ['header.trace contains 4bf9', 'A header'],
  ['value = null', 'Tombstones'],
  ['partition = 3 and not (a or b)', 'Several conditions']]

// The server refuses what is not a number, whereas it would ignore NaN.
const numeric = text => isNaN(text) ? text : Number(text)

/** Converts the parameters of the URL to those of a search. */
export const queryOf = ({ where, minutes, from, to, partitions, uncommitted, keyFormat, valueFormat, tail }) => ({
  where, keyFormat, valueFormat, uncommitted: Boolean(uncommitted), partitions: partitions?.match(/[^\s,]+/g)?.map(numeric),
  ...!tail && { fromMs: minutes ? Date.now() - minutes * 60_000 : numeric(from), toMs: numeric(to) }
})

export function QueryBar({ topic, params, error, onSearch }) {
  const [{ Open }, setDialog] = useState({})
  const input = useRef()
  const { where = '', minutes = '', from, to, partitions, keyFormat, valueFormat, uncommitted, tail } = params
  const options = [partitions && `partition ${partitions}`, keyFormat, valueFormat, uncommitted && 'uncommitted'].filter(Boolean)
  useLayoutEffect(() => { input.current.value = where }, [where])
  useLayoutEffect(() => { if (!where && !params.offset) input.current.focus() }, [])
  useLayoutEffect(() => {
    const position = error?.message.match(/^At position (\d+)/)?.[1]
    if (position) input.current.setSelectionRange(position - 1, position - 1)
  }, [error])
  function search(event, changes) {
    event.preventDefault()
    history.pushState(null, '', hrefWith({}))
    setParams({ where: input.current.value.trim(), partition: null, offset: null, ...changes })
    onSearch()
  }
  const chooseRange = event => event.target.value === 'other'
    ? setDialog({ Open: Options })
    : search(event, { minutes: event.target.value, from: null, to: null })
  return html`<form class="query" role="search" onSubmit=${search}>
      <div class="where">
        <label for="where">where</label>
        <input id="where" ref=${input} placeholder="any text, or value.city = Riga and value.total > 500" spellcheck=${false}
          autocomplete="off" autocapitalize="off" onKeyDown=${event => event.key === 'Escape' && event.target.blur()}/>
        <button type="button" class="dim" aria-label="Examples of filters" onClick=${() => setDialog({ Open: Examples })}>?</button>
        <button class="link">Search</button>
      </div>
      <select aria-label="Time range" disabled=${tail} value=${from || to ? 'chosen' : minutes} onChange=${chooseRange}>
        ${RANGES.map(([value, text]) => html`<option value=${value}>${text}</option>`)}
        ${(from || to) && html`
          <option value="chosen">${from && `From ${minute(Number(from))}`} ${to && `until ${minute(Number(to))}`}</option>`}
        <option value="other">Other…</option>
      </select>
      <button type="button" class="act" onClick=${() => setDialog({ Open: Options })}>
        Options${options.length ? `: ${options.join(', ')}` : '…'}
      </button>
      <${Action} onClick=${() => setDialog({ Open: Produce })}>Produce…<//>
      <button type="button" class="act main" onClick=${event => search(event, { tail: !tail })}>${tail ? 'Stop tail' : 'Live tail'}</button>
    </form>
    ${Open && html`<${Open} topic=${topic} params=${{ ...params, where: input.current.value.trim() }} onSent=${onSearch} onClose=${() => setDialog({})}/>`}`
}

const Examples = ({ onClose }) => html`<${Dialog} title="Filters" onClose=${onClose}>
  <${Facts} of=${EXAMPLES.map(([filter, meaning]) => [html`<code>${filter}</code>`, meaning])}/>
<//>`

function Options({ params, onClose }) {
  const [chosen, setChosen] = useState(params)
  const change = changes => setChosen({ ...chosen, ...changes })
  const time = (label, name) => html`<label>${label}
    <input type="datetime-local" step="1" defaultValue=${params[name] && isoTime(Number(params[name])).slice(0, 19)}
      onInput=${({ target: { value } }) => change({ [name]: value && parseTime(value), minutes: null })}/>
  </label>`
  const format = (label, name) => html`<label>${label}
    <${FormatChoice} hasAuto value=${chosen[name] ?? ''} onChange=${value => change({ [name]: value })}/>
  </label>`
  return html`<${Dialog} title="Options" confirm="Apply" onConfirm=${() => setParams(chosen)} onClose=${onClose}>
    <div class="fields">${time('From', 'from')}${time('Until', 'to')}</div>
    <div class="fields">
      <label>Partitions
        <input placeholder="All, or 0, 3" pattern="[0-9, ]*" value=${chosen.partitions ?? ''}
          onInput=${event => change({ partitions: event.target.value })}/>
      </label>
      ${format('Format of keys', 'keyFormat')}${format('Format of values', 'valueFormat')}
    </div>
    <label>
      <input type="checkbox" checked=${chosen.uncommitted} onChange=${event => change({ uncommitted: event.target.checked })}/>
      ${' '}Include the messages of aborted and open transactions
    </label>
  <//>`
}
