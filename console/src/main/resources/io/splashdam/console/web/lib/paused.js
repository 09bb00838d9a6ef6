// The paused parts of the pipelines that run in this process, also those of their other processes. They appear above each screen.
import { html, useSession, useState } from './ui.js'
import { post, usePoll } from './api.js'
import { href, path } from './route.js'
import { timestamp } from './format.js'
import { Action, Dialog, Facts } from './parts.js'

export function PausedParts() {
  const parts = usePoll('paused', {}, 3000).data?.parts ?? []
  const [chosen, setChosen] = useState()
  const { hasBroker } = useSession()
  return html`${parts.map(pause => html`<section class="notice bad pause" key=${pause.pipeline + pause.part} aria-label="Paused ${pause.part}">
      <div>
        <b>${pause.part} is paused${pause.isRetrying && ', and tries again by itself'}</b> since ${timestamp(pause.sinceMs)}, on ${pause.process}<br/>${pause.cause}
      </div>
      <div class="acts">
        ${hasBroker && pause.topic && html`<a class="act" href=${messageLink(pause)}>Show the record</a>`}
        <${Action} onClick=${() => setChosen({ pause })}>Try again…<//>
        ${pause.record && html`<${Action} onClick=${() => setChosen({ pause, skip: pause.record })}>Skip the record…<//>`}
      </div>
    </section>`)}
    ${chosen && html`<${Resume} ...${chosen} onClose=${() => setChosen()}/>`}`
}

const messageLink = ({ topic, partition, offset }) => href(path`topics/${topic}`, { partition, offset })

/** The request names the record that was on the screen, so it cannot skip a later one. */
function Resume({ pause: { pipeline, part, deadLetterTopic }, skip, onClose }) {
  return html`<${Dialog} title="Continue ${part}" confirm=${skip ? 'Skip and continue' : 'Try again'} onClose=${onClose}
    onConfirm=${() => post('paused/resume', { pipeline, part, skip })}>
    ${skip ? html`<${Facts} of=${[['Record', skip], ['Moves to', `topic ${deadLetterTopic}`]]}/>
      <p>Only this record is skipped. The screen Errors shows it once the part has committed.</p>`
    : html`<p>The part starts again from its last commit. If the cause is still there, it pauses again.</p>`}
  <//>`
}
