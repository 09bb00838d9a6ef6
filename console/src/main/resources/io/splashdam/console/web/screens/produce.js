// The dialogs that write a message. Afterwards, they open it.
import { html, useState } from '../lib/ui.js'
import { post } from '../lib/api.js'
import { href, hrefWith, path } from '../lib/route.js'
import { Dialog } from '../lib/parts.js'

const FORMATS = ['text', 'json', 'long', 'int', 'double', 'hex']

export const FormatChoice = ({ hasAuto, hasNull, onChange, ...props }) => html`
  <select ...${props} onChange=${event => onChange(event.target.value)}>
    ${hasAuto && html`<option value="">auto</option>`}
    ${FORMATS.map(format => html`<option>${format}</option>`)}
    ${hasNull && html`<option value="">null</option>`}
  </select>`

/** Returns what the API accepts for a key or a value. */
export const inputOf = content => content && { format: content.format, text: content.text }

const LINE_BREAK = /\r\n?/g

/** A textarea has only LF. Returns its text with the line breaks of the previous text, so that only the edit changes bytes. */
function withLineBreaks(previous, edited) {
  if (!previous.includes('\r')) return edited
  const before = previous.match(/\r\n|[^]/g), isSame = (unit, char) => unit.replace(LINE_BREAK, '\n') === char
  const most = Math.min(before.length, edited.length)
  let head = 0, tail = 0
  while (head < most && isSame(before[head], edited[head])) head++
  while (head + tail < most && isSame(before.at(-1 - tail), edited.at(-1 - tail))) tail++
  const typed = edited.slice(head, edited.length - tail).replaceAll('\n', previous.includes('\r\n') ? '\r\n' : '\n')
  return before.slice(0, head).join('') + typed + before.slice(before.length - tail).join('')
}

/** Edits a key or a value. Typing replaces null. */
export const Editor = ({ label, content, rows, hasNull = true, onChange }) => html`<div class="editor">
  <label>${label}
    <textarea rows=${rows} spellcheck=${false} placeholder=${content ? '' : 'null'} value=${content?.text.replace(LINE_BREAK, '\n') ?? ''}
      onInput=${event => onChange({ format: content?.format ?? 'text', text: withLineBreaks(content?.text ?? '', event.target.value) })}/>
  </label>
  <${FormatChoice} aria-label="Format of the ${label.toLowerCase()}" hasNull=${hasNull} value=${content?.format ?? ''}
    onChange=${format => onChange(format ? { format, text: content?.text ?? '' } : null)}/>
</div>`

async function send(topic, action, body, onSent) {
  const { topic: to, ...position } = await post(path`topics/${topic}/${action}`, body)
  location.hash = to === topic ? hrefWith(position) : href(path`topics/${to}`, position)
  onSent()
}

export function Produce({ topic, message = { value: { format: 'text', text: '' }, headers: [] }, onSent, onClose }) {
  const [draft, setDraft] = useState({
    key: inputOf(message.key), value: inputOf(message.value),
    headers: message.headers.map(({ name, value }) => ({ name, value: inputOf(value) }))
  })
  const { key, value, headers } = draft
  // The producer of the original may have another partitioner, so a copy with the same key stays in its partition.
  const usualPartition = JSON.stringify(key) === JSON.stringify(inputOf(message.key)) ? message.partition : undefined
  const change = changes => setDraft({ ...draft, ...changes })
  const changeHeader = (index, changes) => change({ headers: headers.with(index, { ...headers[index], ...changes }) })
  return html`<${Dialog} title="Produce to ${topic}" confirm=${value ? 'Produce' : 'Produce a tombstone'} onClose=${onClose}
    onConfirm=${() => send(topic, 'produce', { ...draft, partition: draft.partition ?? usualPartition }, onSent)}>
    <${Editor} label="Key" rows="1" content=${key} onChange=${content => change({ key: content })}/>
    <${Editor} label="Value" rows="8" content=${value} onChange=${content => change({ value: content })}/>
    ${headers.map((header, index) => html`<div class="editor">
      <label>Header<input required size="10" value=${header.name}
        onInput=${event => changeHeader(index, { name: event.target.value })}/></label>
      <${Editor} label="Header value" rows="1" content=${header.value} onChange=${content => changeHeader(index, { value: content })}/>
      <button type="button" class="act" aria-label="Remove header"
        onClick=${() => change({ headers: headers.toSpliced(index, 1) })}>✕</button>
    </div>`)}
    <div class="editor">
      <label>Partition
        <input type="number" min="0" placeholder=${usualPartition >= 0 ? `${usualPartition}, as the original` : key ? 'Chosen by the key' : 'Any'}
          onInput=${({ target }) => change({ partition: target.value ? target.valueAsNumber : null })}/>
      </label>
      <button type="button" class="act" onClick=${() => change({ headers: [...headers, { name: '' }] })}>Add a header</button>
    </div>
  <//>`
}

export function Republish({ topic, message: { partition, offset }, onSent, onClose }) {
  const [to, setTo] = useState(topic)
  return html`<${Dialog} title="Republish" confirm="Republish" onClose=${onClose}
    onConfirm=${() => send(topic, 'republish', { partition, offset, to }, onSent)}>
    <label>Topic<input required value=${to} onInput=${event => setTo(event.target.value)}/></label>
    <p class="dim">
      The new message has the same bytes in key, value and headers, and the current time.
      ${to === topic ? ` It goes to partition ${partition}.` : ' Its key chooses the partition.'}
    </p>
  <//>`
}
