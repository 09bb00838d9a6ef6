// The small components that most screens use.
import { html, useEffect, useLayoutEffect, useRef, useSession, useState } from './ui.js'
import { refresh } from './api.js'

/** The heading of a screen. `facts` may have empty entries; `tabs` are `[text, href, isCurrent]`; children are actions. */
export function Title({ name, facts = [], tabs, children }) {
  useEffect(() => { document.title = `${name} · Splashdam` }, [name])
  return html`<div class="title">
    <h1>${name}</h1><p>${facts.filter(Boolean).join(' · ')}</p>${children}
    ${tabs && html`<nav class="tabs" aria-label="Views">
      ${tabs.filter(Boolean).map(([text, to, isCurrent]) => html`<a href=${to} aria-current=${isCurrent ? 'true' : null}>${text}</a>`)}
    </nav>`}
  </div>`
}

/** Shows the error of a poll, and calls its child, a function, once there is data. */
export const Loaded = ({ poll: { data, error }, children: show }) => html`
  ${error && html`<p class="notice bad" role="alert">${error.message} ${data && 'What you see is out of date.'}</p>`}
  ${data ? show(data) : !error && html`<p class="empty loading">Loading…</p>`}`

/** A button that leads to a change. It is disabled while the console is read-only. */
export function Action({ children, ...props }) {
  const { isReadOnly } = useSession()
  return html`<button type="button" class="act" ...${props} disabled=${isReadOnly || props.disabled}
    title=${isReadOnly ? 'Without a login, the console is read-only at this address' : props.title}>${children}</button>`
}

/**
 * A modal form, open while it is rendered. `onConfirm` returns a promise. If it fails, the dialog shows the error and stays open.
 * Without `confirm`, the text of the button, it can only be closed.
 */
export function Dialog({ title, confirm, isDangerous, isDisabled, onConfirm, onClose, children }) {
  const dialog = useRef()
  const [{ isBusy, error }, setState] = useState({})
  useLayoutEffect(() => dialog.current.showModal(), [])
  async function submit(event) {
    event.preventDefault()
    if (isBusy || isDisabled || !onConfirm) return
    setState({ isBusy: true })
    try {
      await onConfirm()
      dialog.current?.close()
    } catch (failure) {
      setState({ error: failure.message + (failure.status === 0 ? ' The change may have taken effect.' : '') })
    }
    refresh()
  }
  return html`<dialog ref=${dialog} aria-label=${title} onClose=${onClose}><form onSubmit=${submit}>
    <h2>${title}</h2>${children}
    ${error && html`<p class="notice bad" role="alert">${error}</p>`}
    <div class="acts">
      <button type="button" class="act" onClick=${() => dialog.current.close()}>${confirm ? 'Cancel' : 'Close'}</button>
      ${confirm && html`<button class="act main ${isDangerous ? 'bad' : ''}" disabled=${isBusy || isDisabled}>${confirm}</button>`}
    </div>
  </form></dialog>`
}

/** A list of `[name, value, class]`. Empty entries are left out. */
export const Facts = ({ of }) => html`<dl>
  ${of.filter(Boolean).map(([name, value, tone]) => html`<dt>${name}</dt><dd class=${tone}>${value}</dd>`)}
</dl>`
