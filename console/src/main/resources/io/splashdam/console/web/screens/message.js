// One message. Its content is only ever handled as text, so numbers keep all their digits.
import { html, useMemo, useState } from '../lib/ui.js'
import { usePoll } from '../lib/api.js'
import { href, hrefWith, path } from '../lib/route.js'
import { bytes, count, timestamp, words } from '../lib/format.js'
import { Action, Facts, Loaded } from '../lib/parts.js'
import { Produce, Republish } from './produce.js'

const MAX_FORMATTED_CHARS = 50_000
const MAX_SHORT_CHARS = 200
const JSON_TOKEN = /("(?:[^"\\]|\\.)*")\s*:|"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],]|[^\s{}[\],]+/gs

const TRANSACTIONS = {
  NONE: ['none'], COMMITTED: ['committed'], ABORTED: ['aborted', 'bad'], OPEN: ['open, or behind an open one', 'slow']
}

/** Shows a key or a value in one line. Binary content is marked, because its format may be a guess. */
export function preview(content) {
  if (!content?.text) return html`<span class="dim">${content ? 'empty' : 'null'}</span>`
  const { format, text, isCut, windowed } = content
  if (windowed) return html`<span class="windowed" title="hex ${text}"><small class="dim">window </small>${windowed}</span>`
  return html`${!['text', 'json'].includes(format) && html`<small class="dim">${format} </small>`}${text}${isCut && '…'}`
}

/** Returns the parts of formatted JSON. `mark` converts names and literals. */
export function indent(json, mark = (kind, token) => html`<span class=${kind}>${token}</span>`) {
  let depth = 0
  const line = change => `\n${'  '.repeat(Math.max(0, depth += change))}`
  return [...json.matchAll(JSON_TOKEN)].map(([token, name]) => {
    if (name) return [mark('name', name), ': ']
    if (token === '{' || token === '[') return token + line(1)
    if (token === '}' || token === ']') return line(-1) + token
    return token === ',' ? token + line(0) : mark('literal', token)
  })
}

export function Value({ content }) {
  const isFormatted = content?.format === 'json' && content.text.length < MAX_FORMATTED_CHARS
  const shown = useMemo(() => isFormatted ? indent(content.text) : preview(content), [content?.text, content?.format])
  return html`<pre class="content" tabindex="0">${shown}</pre>
    ${content?.isCut && html`<p class="dim">
      This is the beginning of ${bytes(content.bytes)}. <code>splashdam consume</code> prints all.</p>`}`
}

export const isDecoded = content => content?.schema > 0 && !content.problem

export const versionLink = ({ subject, version }) => html`
  <a href=${href(path`schemas/${subject}`, { version })}>${subject}, version ${version}</a>`

/** Returns the facts about the schemas of a message's key and value. */
export const schemaFacts = (topic, message) => ['key', 'value'].map(part => message[part]?.schema > 0 && [
  `${words(part)} schema`, html`<${Schema} subject="${topic}-${part}" ...${message[part]}/>`])

function Schema({ schema: id, problem, subject }) {
  const { data } = usePoll(problem ? null : `schema-ids/${id}`, { subject }, 60_000)
  return problem ? html`<span class="slow">Id ${id}, not decoded: ${problem}</span>` : html`Id ${id}${data && html`: ${versionLink(data)}`}`
}

const folded = content => content?.text.length > MAX_SHORT_CHARS
  ? html`<details><summary>${content.text.slice(0, 60)}…</summary><pre>${preview(content)}</pre></details>`
  : preview(content)

export function MessagePane({ topic, params: { partition, offset, keyFormat, valueFormat }, onSent }) {
  const poll = usePoll(path`topics/${topic}/message`, { partition, offset, keyFormat, valueFormat }, 5000)
  return html`<aside aria-label="Message"><div>
    <a class="close" aria-label="Close" href=${hrefWith({ partition: null, offset: null })}>✕</a>
    <${Loaded} poll=${poll}>${data => html`<${Details} topic=${topic} onSent=${onSent} ...${data}/>`}<//>
  </div></aside>`
}

/** Bytes that are no UTF-8 are lost if the user has chosen the format text. */
const isMisread = content => content?.format === 'text' && content.text.includes('\uFFFD')

/** A share group has only a start offset, which says neither what has happened before it, nor which later records are open. */
function progressOf({ type, behind }, transaction) {
  if (type === 'share') return behind ? 'may be open' : 'accepted, rejected or given up'
  return behind ? `not yet, ${count(behind, 'offset')} behind` : transaction === 'ABORTED' ? 'passed' : 'consumed'
}

function Details({ topic, message, groups, onSent }) {
  const [{ Open }, setDialog] = useState({})
  const { partition, offset, key, value, headers, headerCount, transaction } = message
  const isWhole = value?.format !== 'rows' && headers.length === headerCount && ![key, value].some(isDecoded) &&
    ![key, value, ...headers.map(each => each.value)].some(each => each?.isCut || isMisread(each))
  const hasLongKey = key?.text.length > MAX_SHORT_CHARS
  return html`<h2>${key && !hasLongKey ? preview(key) : `Offset ${offset}`}</h2>
    <p class="dim">partition ${partition}, offset ${offset} · ${timestamp(message.timestampMs)} · ${bytes(message.bytes)}</p>
    <${Value} content=${value}/>
    <${Facts} of=${[(!key || hasLongKey) && ['Key', folded(key)], ...schemaFacts(topic, message),
      ['Transaction', ...TRANSACTIONS[transaction]]]}/>
    ${groups.length > 0 && html`<h3>Consumer groups</h3><ul class="readers">${groups.map(({ group, type, behind }) => html`
      <li class=${behind ? 'slow' : null}>
        <a href=${href(path`groups/${group}`)}>${group}</a>
        <span>${progressOf({ type, behind }, transaction)}</span>
      </li>`)}</ul>`}
    ${headerCount > 0 && html`<h3>Headers${headerCount > headers.length && ` (${headers.length} of ${headerCount})`}</h3>
      <${Facts} of=${headers.map(header => [header.name, folded(header.value)])}/>`}
    <div class="acts">
      <${Copy} text=${value?.isCut ? null : value?.text}>Copy<//>
      <${Copy} text=${commandFor(topic, message)}>Copy as command<//>
      <${Action} onClick=${() => setDialog({ Open: Republish })}>Republish…<//>
      <${Action} disabled=${!isWhole} onClick=${() => setDialog({ Open: Produce })}>Edit a copy…<//>
    </div>
    ${Open && html`<${Open} topic=${topic} message=${message} onSent=${onSent} onClose=${() => setDialog({})}/>`}`
}

function commandFor(topic, { partition, offset, value }) {
  const format = value && !['text', 'json', 'rows'].includes(value.format) ? ` --value-format ${value.format}` : ''
  return `splashdam consume --topic=${topic} --partition ${partition} --offset ${offset} -n 1 --isolation-level read_uncommitted${format}`
}

/** navigator.clipboard does not exist on a page that another machine serves without TLS. */
function Copy({ text, children }) {
  const [isCopied, setCopied] = useState(false)
  function copy() {
    const write = event => {
      event.clipboardData.setData('text/plain', text)
      event.preventDefault()
    }
    addEventListener('copy', write)
    setCopied(document.execCommand('copy'))
    removeEventListener('copy', write)
  }
  return html`<button class="act" disabled=${!text} onClick=${copy}
    onBlur=${() => setCopied(false)}>${children}${isCopied && ' ✓'}</button>`
}
