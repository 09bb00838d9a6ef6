// What has become of the records in each step of an application.
import { html } from '../lib/ui.js'
import { href, path } from '../lib/route.js'
import { number } from '../lib/format.js'
import { Table } from '../lib/table.js'

const examples = (side, keys) => keys.length > 0 && html`<div>${side}: <code>${keys.join(', ')}</code></div>`

export function Totals({ application, steps, showsKeys }) {
  const columns = [
    { title: 'Step', cell: row => html`<a href=${href(path`streams/${application.id}`, { step: row.step })}>${row.name}</a>` },
    { title: 'Line', class: 'dim', cell: row => row.line },
    { title: 'In', isNumber: true, cell: row => number(row.in) },
    { title: 'Out', isNumber: true, cell: row => number(row.out) },
    { title: 'Why', class: 'wrap toned', cell: row => [row.why.replace(/\d+/g, digits => number(Number(digits))),
      row.elsewhere && html`<div class="dim">${row.elsewhere}</div>`] },
    { title: 'Keys without a partner', class: 'wrap', cell: row => [examples('left', row.unmatchedLeftKeys), examples('right', row.unmatchedRightKeys)] }]
  return html`
    ${steps.filter(row => row.warning).map(row => html`<p class="notice slow"><b>${row.name}</b> at ${row.line} ${row.warning}</p>`)}
    <${Table} label="steps" rows=${steps} columns=${columns} id=${row => steps.indexOf(row)} tone=${row => row.warning && 'slow'}
      empty="This application reports no totals."/>
    <p class="note">
      In, plus the added records, equals out plus the records with a reason. Each running instance also counts its earlier runs, back to the last reset or change of its steps.
      ${!showsKeys && ' Examples of keys require permission to read the input topics and the stores.'}
    </p>`
}
