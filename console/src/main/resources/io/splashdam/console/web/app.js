// The frame of all screens. A screen is the default export of screens/NAME.js, and gets the rest of the path and the parameters.
import { html, render, Session, useErrorBoundary, useLayoutEffect, useState } from './lib/ui.js'
import { refresh, usePoll } from './lib/api.js'
import { href, route } from './lib/route.js'
import { isUtc, rough, words } from './lib/format.js'
import { Finder, useKeys } from './lib/keys.js'
import { PausedParts } from './lib/paused.js'

const SCREENS = ['overview', 'streams', 'topics', 'schemas', 'groups', 'transactions', 'connectors', 'errors', 'nodes']
const WITHOUT_BROKER = ['overview', 'streams', 'connectors']

function App() {
  const [{ base, segments, params }, setRoute] = useState(route)
  const [isLive, setLive] = useState(true)
  const [{ Open }, setDialog] = useState({})
  const { data: status = {} } = usePoll('status', {}, 6000)
  const name = SCREENS.includes(segments[0]) ? segments[0] : 'overview'
  const shown = status.hasBroker === false ? [...WITHOUT_BROKER, ...status.hasErrors ? ['errors'] : []]
    : SCREENS.filter(each => each !== 'schemas' || status.hasSchemas)
  const theme = localStorage.getItem('theme')
  const isDark = theme ? theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches
  const choose = (key, value) => {
    localStorage.setItem(key, value)
    setRoute(route())
  }
  useLayoutEffect(() => addEventListener('hashchange', () => setRoute(route())), [])
  useLayoutEffect(() => { scrollTo(0, 0) }, [base])
  useKeys(dialog => setDialog({ Open: dialog }))
  document.documentElement.style.colorScheme = theme
  return html`<${Session.Provider} value=${{ ...status, isLive, theme }}>
    <header>
      <a class="brand" href="#/" title=${status.hasBroker ? `Cluster ${status.cluster}, node ${status.node}` : null}>
        <img src="web/icon.svg" alt="" width="22" height="22"/>Splashdam
      </a>
      <nav aria-label="Main">${shown.map(each => html`
        <a href=${href(each)} aria-current=${each === name ? 'page' : null}>
          ${words(each)}${status.badges?.[each] > 0 && html`<sup>${rough(status.badges[each])}</sup>`}
        </a>`)}
      </nav>
      <span class="who">${status.isReadOnly ? 'Read-only' : status.user}</span>
      <button class="find" onClick=${() => setDialog({ Open: Finder })}><span>Search<span> topics, groups…</span></span><kbd>/</kbd></button>
      <button class="live" aria-pressed=${isLive} onClick=${() => { setLive(!isLive); if (!isLive) refresh() }}>
        <i></i>${isLive ? 'Live' : 'Paused'}
      </button>
      <button title="Time zone" onClick=${() => choose('zone', isUtc() ? 'local' : 'utc')}>${isUtc() ? 'UTC' : 'Local'}</button>
      <button aria-label="Toggle dark mode" onClick=${() => choose('theme', isDark ? 'light' : 'dark')}>◐</button>
    </header>
    <main class="${name} ${isLive ? '' : 'paused'}">
      ${status.missing?.length > 0 && html`<p class="notice slow">The figures are incomplete. ${status.missing.join(' ')}</p>`}
      <${PausedParts}/>
      <${Screen} key=${name} name=${name} path=${segments.slice(1)} params=${params}/>
    </main>
    ${Open && html`<${Open} onClose=${() => setDialog({})}/>`}
  <//>`
}

function Screen({ name, ...view }) {
  const [{ default: Component, failure }, setModule] = useState({})
  const [error] = useErrorBoundary(console.error)
  useLayoutEffect(() => { import(`./screens/${name}.js`).then(setModule, cause => setModule({ failure: cause })) }, [])
  if (error ?? failure) return html`<p class="notice bad" role="alert">This screen has failed; reload it. ${(error ?? failure).message}</p>`
  return Component && html`<${Component} ...${view}/>`
}

render(html`<${App}/>`, document.body)
