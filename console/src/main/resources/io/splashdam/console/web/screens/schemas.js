// The subjects of the schema registry, and the versions of one with their differences.
import { html, useMemo } from '../lib/ui.js'
import { usePoll } from '../lib/api.js'
import { href, path, setParams } from '../lib/route.js'
import { count } from '../lib/format.js'
import { Facts, Loaded, Title } from '../lib/parts.js'
import { Listing, listParams } from '../lib/table.js'
import { indent, versionLink } from './message.js'

const POLL_MS = 10_000
const MAX_COMPARISONS = 16_000_000
const TYPES = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON Schema' }

export default ({ path: [name], params }) => name
  ? html`<${Subject} key=${name} name=${name} params=${params}/>`
  : html`<${Title} name="Schemas"/><${Subjects}/>`

const COLUMNS = [
  { title: 'Subject', sort: 'name', cell: ({ name }) => html`<a href=${href(path`schemas/${name}`)} title=${name}>${name}</a>` },
  { title: 'Describes', cell: ({ name, topic }) => topic == null ? 'A shared type' : name.endsWith('-key') ? 'Keys' : 'Values' }]

export const Subjects = ({ topic }) => html`<${Loaded} poll=${usePoll('schemas', { ...listParams(), topic }, POLL_MS)}>${list => html`
  <${Listing} label="subjects" of=${list} columns=${COLUMNS} id=${row => row.name}
    empty=${topic ? `There is no subject ${topic}-key or ${topic}-value.` : 'There are no subjects yet.'}/>`}<//>`

function Subject({ name, params: { version, against } }) {
  const poll = usePoll(path`schemas/${name}`, { version }, POLL_MS)
  const other = usePoll(against && path`schemas/${name}`, { version: against }, POLL_MS)
  const choice = (label, key, value, versions, none) => html`<label>${label}${' '}
    <select value=${value ?? ''} onChange=${event => setParams({ [key]: event.target.value })}>
      ${none && html`<option value="">${none}</option>`}${versions.map(each => html`<option>${each}</option>`)}
    </select></label>`
  return html`<${Title} name=${name} facts=${poll.data && [count(poll.data.versions.length, 'version')]}/>
    <${Loaded} poll=${poll}>${({ versions, compatibility, schema }) => html`
      <div class="tools">
        ${choice('Version', 'version', schema.version, [...new Set([...versions, schema.version])])}
        ${versions.length > 1 && choice('Compare with', 'against', against, versions, 'none')}
      </div>
      <${Facts} of=${[
        ['Id', schema.id], ['Type', TYPES[schema.type]], compatibility && ['Compatibility', compatibility],
        !versions.includes(schema.version) && ['State', 'deleted', 'slow'],
        schema.references.length > 0 && ['References', schema.references.map(each => html`<div>${each.name}: ${versionLink(each)}</div>`)]]}/>
      <${Loaded} poll=${against ? other : poll}>${({ schema: base }) => html`<${Text} base=${base} schema=${schema}/>`}<//>`}<//>`
}

/** References are lines too, because two versions may differ only in them. */
const linesOf = ({ type, text, references }, hasReferences) => [
  ...(hasReferences ? references : []).map(each => `// ${each.name}: ${each.subject}, version ${each.version}`),
  ...(type === 'PROTOBUF' ? text : indent(text, (kind, token) => token).flat().join('')).trimEnd().split(/\r?\n/)]

function Text({ base, schema }) {
  const lines = useMemo(() => diff(...[base, schema].map(each => linesOf(each, base !== schema))), [base.id, schema.id, base === schema])
  return html`<pre class="schema">${lines.map(([Tag, line]) => html`<${Tag}>${{ ins: '+', del: '-' }[Tag] ?? ' '} ${line}<//>`)}</pre>`
}

/** Returns `[element, line]` by the longest common subsequence. Very long texts get a valid diff that is not the shortest. */
function diff(a, b) {
  const lengths = a.length * b.length > MAX_COMPARISONS ? [] : a.map(() => new Uint16Array(b.length))
  const common = (i, j) => lengths[i]?.[j] ?? 0, changes = []
  for (let i = lengths.length - 1; i >= 0; i--) {
    for (let j = b.length - 1; j >= 0; j--) {
      lengths[i][j] = a[i] === b[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1))
    }
  }
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    const tag = a[i] === b[j] ? 'span' : i < a.length && common(i + 1, j) >= common(i, j + 1) ? 'del' : 'ins'
    changes.push([tag, tag === 'del' ? a[i] : b[j]])
    if (tag !== 'ins') i++
    if (tag !== 'del') j++
  }
  return changes
}
