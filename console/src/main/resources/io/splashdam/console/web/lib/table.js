// Tables. A column is `{ title, cell: row => content, isNumber, sort }`. A click on a row follows its first link.
import { html, useRef } from './ui.js'
import { route, setParams } from './route.js'
import { number } from './format.js'

/** Returns the parameters of the URL that select a page of a listing. */
export function listParams() {
  const { filter, sort, skip } = route().params
  return { filter, sort, skip }
}

/** `id` returns the key of a row, and `tone` its class. `selected` is a key. */
export function Table({ label, columns, rows, id, tone, selected, empty }) {
  const body = useRef()
  const shown = useSteadyOrder(rows, id, body)
  const open = event => {
    if (!event.target.closest('a, button, input, select') && getSelection().isCollapsed) event.currentTarget.querySelector('a')?.click()
  }
  if (!shown.length) return html`<p class="empty">${empty}</p>`
  return html`<div class="scroll" role="region" aria-label=${label} tabindex="0"><table>
    <thead><tr>${columns.map(column => html`<${Heading} ...${column}/>`)}</tr></thead>
    <tbody ref=${body}>${shown.map(row => html`
      <tr key=${id(row)} class=${tone?.(row)} aria-current=${id(row) === selected ? 'true' : null} onClick=${open}>
        ${columns.map(column => html`<td class=${column.isNumber ? 'n' : column.class}>${column.cell(row)}</td>`)}
      </tr>`)}
    </tbody>
  </table></div>`
}

/** While the pointer is on the rows, they keep their order, and new ones come last. */
function useSteadyOrder(rows, id, body) {
  const places = useRef(new Map())
  const place = row => places.current.get(id(row)) ?? places.current.size
  const shown = body.current?.matches(':hover') ? rows.toSorted((a, b) => place(a) - place(b)) : rows
  places.current = new Map(shown.map((row, index) => [id(row), index]))
  return shown
}

function Heading({ title, isNumber, sort }) {
  const current = route().params.sort
  const order = sort && { [sort]: 'ascending', [`-${sort}`]: 'descending' }[current]
  const next = (order ? order === 'ascending' : isNumber) ? `-${sort}` : sort
  return html`<th class=${isNumber ? 'n' : null} aria-sort=${order}>
    ${sort ? html`<button type="button" onClick=${() => setParams({ sort: next, skip: null })}>${title}</button>` : title}
  </th>`
}

/** A table for a `Listing` of the API, with a filter and pages. Children appear beside the filter. */
export function Listing({ of: { total, skip, limit, rows }, children, ...table }) {
  const { filter = '' } = route().params
  return html`
    ${(total > 0 || filter || children) && html`<div class="tools">
      <input type="search" aria-label="Filter ${table.label}" placeholder="Filter" value=${filter}
        onInput=${event => setParams({ filter: event.target.value, skip: null })}/>
      ${children}
      ${total > rows.length && html`<span class="pages">
        ${number(Math.min(total, skip + 1))}–${number(skip + rows.length)} of ${number(total)}
        <button class="act" disabled=${skip === 0} onClick=${() => setParams({ skip: Math.max(0, skip - limit) })}>Previous</button>
        <button class="act" disabled=${skip + limit >= total} onClick=${() => setParams({ skip: skip + limit })}>Next</button>
      </span>`}
    </div>`}
    <${Table} ...${table} rows=${rows} empty=${filter ? 'Nothing matches the filter.' : table.empty}/>`
}
