// The dead letters of all topics, or of one, grouped by their errors.
import { html, useSession, useState } from '../lib/ui.js'
import { usePoll } from '../lib/api.js'
import { href, hrefWith, path, setParams } from '../lib/route.js'
import { count, number, second } from '../lib/format.js'
import { Action, Facts, Loaded, Title } from '../lib/parts.js'
import { isDecoded, preview, schemaFacts, Value } from './message.js'
import { Confirmation, Result } from './replay.js'

const MAX_GROUPS_IN_OVERVIEW = 10

const nameOf = ({ exception }) => exception.split('.').at(-1)
const topicLink = (topic, position, text = topic) => html`<${TopicLink} topic=${topic} position=${position} text=${text}/>`

// A process without a broker has no screen for topics.
function TopicLink({ topic, position, text }) {
  return useSession().hasBroker === false ? text : html`<a href=${href(path`topics/${topic}`, position)}>${text}</a>`
}

export default function Errors({ path: [only], params }) {
  const poll = usePoll('errors')
  const [request, setRequest] = useState()
  const [result, setResult] = useState()
  const topics = poll.data?.topics.filter(each => !only || each.topic === only) ?? []
  const source = topics.find(each => each.topic === params.topic), group = source?.groups.find(each => each.id === params.group)
  const total = topics.reduce((sum, each) => sum + each.count, 0)
  return html`<${Title} name="Errors" facts=${poll.data && [count(total, 'open dead letter')]}>
      ${only && html`<a class="link" href=${href('errors')}>All topics</a>`}
    <//>
    <div class="work found">
      <section>
        ${result && html`<${Result} ...${result} onRequest=${setRequest}/>`}
        <${Loaded} poll=${poll}>${({ problem }) => html`
          ${problem && html`<p class="notice slow">${problem}</p>`}
          ${topics.map(each => html`
            <${Source} key=${each.topic} source=${each} isOnly=${only} selected=${group} onRequest=${setRequest}/>`)}
          ${!topics.length && !problem && html`<p class="empty">
            No dead letters were found.<br/>
            Applications and connectors write failed records to the topic in <code>errors.dead.letter.queue.topic.name</code>,
            and a retry to that of <code>withDeadLetters</code>.
          </p>`}`}
        <//>
      </section>
      ${group && html`<${Example} source=${source} group=${group} wanted=${Number(params.example) || 0} onRequest=${setRequest}/>`}
    </div>
    ${request && html`<${Confirmation} request=${request} onProgress=${setResult} onClose=${() => setRequest(null)}/>`}`
}

function Source({ source, isOnly, selected, onRequest }) {
  const { topic, groups, unexamined, problem } = source
  const shown = isOnly ? groups : groups.slice(0, MAX_GROUPS_IN_OVERVIEW)
  return html`<h2>${topicLink(topic)} <span class="dim">
    ${source.count ? count(source.count, 'dead letter') : 'no open dead letters'}</span></h2>
    ${problem && html`<p class="notice slow">${problem}</p>`}
    ${unexamined > 0 && html`<p class="dim">Up to ${number(unexamined)} more are not listed yet.</p>`}
    ${shown.map(group => html`
      <${Group} key=${group.id} source=${source} group=${group} isOpen=${group === selected} onRequest=${onRequest}/>`)}
    ${groups.length > shown.length && html`<p class="note"><a href=${href(path`errors/${topic}`)}>All ${groups.length} errors</a></p>`}`
}

function Group({ source, group, isOpen, onRequest }) {
  const { cause, firstMs, lastMs } = group
  const times = [...new Set([second(firstMs), second(lastMs)])].join(' to ')
  return html`<div class="need failure bad" aria-current=${isOpen ? 'true' : null}>
    <b class="bad">${number(group.count)}</b>
    <a href=${hrefWith({ topic: source.topic, group: group.id, example: null })}>
      <b class="link">${nameOf(cause) || 'Rejected'}</b> ${cause.message}
      <p class="dim">${[cause.topic && `from ${cause.topic}`, `record timestamps ${times}`, cause.obstacle].filter(Boolean).join(' · ')}</p>
    </a>
    <div class="acts">
      ${!cause.obstacle && html`<${Action} onClick=${() => onRequest({ action: 'replay', source, group })}>Replay…<//>`}
      <${Action} onClick=${() => onRequest({ action: 'dismiss', source, group })}>Dismiss…<//>
    </div>
  </div>`
}

function Example({ source, group, wanted, onRequest }) {
  const { examples, cause } = group, index = Math.max(0, Math.min(wanted, examples.length - 1))
  const poll = usePoll(path`topics/${source.topic}/message`, { ...examples[index], origin: cause.topic }, 60_000)
  return html`<aside aria-label="Dead letter"><div>
    <a class="close" aria-label="Close" href=${hrefWith({ topic: null, group: null, example: null })}>✕</a>
    <h2>${nameOf(cause) || 'Dead letter'}</h2>
    <div class="tools">
      <span class="dim">${index + 1} of ${examples.length < group.count && 'the first '}${examples.length}</span>
      <span class="pages">
        <button class="act" disabled=${index === 0} onClick=${() => setParams({ example: index - 1 })}>Previous</button>
        <button class="act" disabled=${index + 1 === examples.length} onClick=${() => setParams({ example: index + 1 })}>Next</button>
      </span>
    </div>
    <${Loaded} poll=${poll}>${({ message }) => html`
      <${Letter} topic=${source.topic} cause=${cause} message=${message}
        onAction=${action => onRequest({ action, source, group, message })}/>`}
    <//>
  </div></aside>`
}

function Letter({ topic, cause, message, onAction }) {
  const header = name => message.headers
    .findLast(each => each.name.match(`^__(streams|connect)\\.errors\\.(exception\\.)?${name}$`))?.value?.text
  const at = (name, { partition, offset }) => topicLink(name, { partition, offset }, `${name}-${partition}, offset ${offset}`)
  const origin = !cause.topic || !(Number(header('offset')) >= 0) ? header('place') : at(cause.topic, { partition: header('partition'), offset: header('offset') })
  // The place of a sink's letter begins with the offset, which has its own link.
  const line = header('place')?.replace(/^\S+ offset \d+(, from )?/, '')
  return html`<p>${header('message')}</p>
    <${Facts} of=${[['Key', preview(message.key)], origin && ['Original', origin], line && origin !== header('place') && ['Read from', line],
      ['Dead letter', at(topic, message)],
      ...schemaFacts(cause.topic, message)]}/>
    <${Value} content=${message.value}/>
    <div class="acts">
      ${!cause.obstacle && html`<${Action} onClick=${() => onAction('replay')}>${isDecoded(message.value) ? 'Replay this one…' : 'Edit and replay…'}<//>`}
      <${Action} onClick=${() => onAction('dismiss')}>Dismiss this one…<//>
    </div>
    ${header('stacktrace') && html`<h3>Stack trace</h3><pre class="content trace" tabindex="0">${header('stacktrace')}</pre>`}`
}
