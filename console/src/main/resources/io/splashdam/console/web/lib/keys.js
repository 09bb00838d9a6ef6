// The keyboard, and the two dialogs that it opens.
import { html, useEffect, useState } from './ui.js'
import { get, usePoll } from './api.js'
import { href } from './route.js'
import { Dialog, Facts } from './parts.js'

/** Calls `open` with the component of a dialog. */
export function useKeys(open) {
  useEffect(() => addEventListener('keydown', event => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest('input, textarea, select')) return
    // The focus may have left an open dialog, because its button was disabled.
    if (document.querySelector('dialog[open]')) return
    const action = {
      '/': () => open(Finder), '?': () => open(Help), j: () => move(1), k: () => move(-1),
      Escape: () => document.querySelector('aside .close')?.click()
    }[event.key]
    if (action) {
      event.preventDefault()
      action()
    }
  }), [])
}

function move(step) {
  const items = [...document.querySelectorAll('main :is(tbody tr:has(a, button), .need, .box)')]
  const next = items[items.findIndex(item => item.contains(document.activeElement)) + step]
  const target = next?.querySelector('a, button') ?? next
  target?.focus()
}

export function Finder({ onClose }) {
  const [filter, setFilter] = useState('')
  const { data: names, error } = usePoll('names', { filter }, 10_000)
  async function openFirst() {
    const [first] = await get('names', { filter })
    if (first) location.hash = href(first.subject.link)
  }
  return html`<${Dialog} title="Go to" onClose=${onClose} onConfirm=${openFirst}>
    <input aria-label="Name" placeholder="A topic, application, group or connector" onInput=${event => setFilter(event.target.value)}/>
    <ul class="readers names">${names?.map(({ kind, subject }) => html`
      <li><a href=${href(subject.link)} onClick=${onClose}>${subject.name}</a><span>${kind}</span></li>`)}
    </ul>
    <p class="dim">${error?.message ?? (names?.length === 0 && 'Nothing has this name. To find a key or a value, open its topic.')}</p>
  <//>`
}

const KEYS = [['/', 'Search names'], ['j k', 'Next and previous item'], ['Enter', 'Open it'], ['Esc', 'Close'], ['?', 'This help']]

const Help = ({ onClose }) => html`<${Dialog} title="Keyboard" onClose=${onClose}>
  <${Facts} of=${KEYS.map(([key, effect]) => [html`<kbd>${key}</kbd>`, effect])}/>
<//>`
