// Confirms and runs a replay or a dismissal. A request is `{ action, source, group }`, with `message` for a single dead letter.
import { html, useEffect, useRef, useState } from '../lib/ui.js'
import { post, usePoll } from '../lib/api.js'
import { path } from '../lib/route.js'
import { count, number, words } from '../lib/format.js'
import { Action, Dialog, Loaded } from '../lib/parts.js'
import { isDecoded } from './message.js'
import { Editor, inputOf } from './produce.js'

const MAX_READERS = 8

export function Confirmation({ request, onProgress, onClose }) {
  const { action, source: { topic, topicId, ends }, group, message, unverified } = request
  const [value, setValue] = useState(request.value)
  const [done, setDone] = useState(0)
  const isOpen = useRef(true)
  const isReplay = action === 'replay'
  const isToTopic = isReplay && !group.cause.step
  const audience = usePoll(isToTopic ? path`topics/${group.cause.topic}/audience` : null, {}, 5000)
  useEffect(() => () => { isOpen.current = false }, [])
  async function run() {
    const selection = message ? { letter: { partition: message.partition, offset: message.offset }, value } : { ends }
    const totals = { count: 0, written: 0, unverified: 0 }, refused = {}
    let next
    do {
      const step = await post(path`errors/${topic}/${action}`, { topicId, group: group.id, unverified: unverified > 0, next, ...selection })
      for (const name in totals) totals[name] += step[name]
      for (const reason in step.refused) refused[reason] = (refused[reason] ?? 0) + step.refused[reason]
      next = step.next
      setDone(totals.count)
      onProgress({ request: { ...request, value }, totals, refused })
    } while (next && isOpen.current)
  }
  return html`<${Dialog} title="${words(action)} ${count(unverified ?? (message ? 1 : group.count), 'dead letter')}"
    confirm=${words(action)}
    isDangerous=${!isReplay || unverified} isDisabled=${isToTopic && !audience.data} onConfirm=${run} onClose=${onClose}>
    ${isToTopic
      ? html`<${Loaded} poll=${audience}>${data => html`
        <${Consequences} topic=${group.cause.topic} unverified=${unverified} ...${data}/>`}<//>`
      : isReplay ? html`<${StepConsequences} step=${group.cause.step}/>`
      : html`<p>Dismissed records stay in <b>${topic}</b>, but disappear from this screen for all users. This cannot be undone.</p>`}
    ${isReplay && message && !message.value?.isCut && !isDecoded(message.value) && html`
      <${Editor} label="Value" rows="8" hasNull=${!message.value} content=${value ?? inputOf(message.value)} onChange=${setValue}/>`}
    ${done > 0 && html`<p role="status">${number(done)} done…</p>`}
  <//>`
}

const stepName = step => step.replace(/-(store|splashdam)$/, '').replace(/-KSTREAM-[A-Z-]+-\d{10}$/, ' (without a name)')

function StepConsequences({ step }) {
  return html`
    ${step.endsWith('-splashdam')
      ? html`<p>Each record returns to the step of <b>${stepName(step)}</b> that has failed. Other branches and other applications
        do not receive it again.</p>`
      : html`<p>Each record enters the retry <b>${stepName(step)}</b> once more, with all its attempts. Earlier operators and other applications
        do not receive it again.</p>`}
    <p>If the application is stopped, the record waits for its next start.</p>
    <p class="notice">It keeps its timestamp, so it is late for a window behind this step that has closed.</p>`
}

function Consequences({ topic, unverified, groups, hiddenGroups, compacted }) {
  const others = Math.max(0, groups.length - MAX_READERS) + hiddenGroups
  const readers = [...groups.slice(0, MAX_READERS), ...others ? [count(others, 'other group')] : []]
  return html`
    <p>Each record is appended once to its original partition of <b>${topic}</b>, with its key and headers.
      ${unverified ? ' If its original has been deleted, it gets the current time.' : ' It keeps its timestamp, so a window that has closed drops it as late.'}</p>
    <p class="notice ${readers.length > 1 ? 'slow' : ''}">
      ${readers.length ? html`These readers of ${topic} can receive it again: <b>${readers.join(', ')}</b>.`
        : `No group is known to read ${topic}.`}
    </p>
    <p>If one of Splashdam's sinks or tables has failed, its other sinks and streams pass over the record, unless the topic is compacted.</p>
    <p>A topology that takes the record processes it from its source. Operators and branches that had succeeded with it repeat their results.</p>
    ${compacted && html`<p class="notice slow">The topic is compacted, so the record replaces any newer value of its key.</p>`}
    ${unverified && html`<p class="notice slow">
      After a retry or a join, a dead letter may hold an intermediate result. Make sure that these records are valid input for ${topic}, and that their results are missing.
    </p>`}`
}

export function Result({ request, totals: { count: handled, written, unverified }, refused, onRequest }) {
  const reasons = Object.entries(refused), hasRest = reasons.length > 0 || unverified > 0
  const letters = count(handled, 'dead letter')
  const merged = written < handled ? `, as ${count(written, 'record')} because some had the same original` : ''
  return html`<div class="notice ${hasRest ? 'slow' : ''}" role="status">
    ${handled > 0 && html`<p>${written ? `Replayed ${letters} to ${stepName(request.group.cause.step) || request.group.cause.topic}${merged}.` : `Dismissed ${letters}.`}</p>`}
    ${handled === 0 && !hasRest && html`<p>These dead letters had already been replayed or dismissed.</p>`}
    ${reasons.map(([reason, times]) => html`<p><b>${number(times)} not replayed.</b> ${reason}</p>`)}
    ${unverified > 0 && html`<p>
      <b>${number(unverified)} not replayed.</b> The original messages have been deleted, or a recalculation, reset or rollback may have processed them.${' '}
      <${Action} onClick=${() => onRequest({ ...request, unverified })}>Replay anyway…<//>
    </p>`}
  </div>`
}
