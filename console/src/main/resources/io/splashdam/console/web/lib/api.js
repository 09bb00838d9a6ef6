// Requests to the JSON API. They fail with an Error that has the server's sentence, and `status` (0 without a response).
import { useEffect, useRef, useState, useSession } from './ui.js'
import { withParams } from './route.js'

const API = new URL('api/', location.origin + location.pathname)
// A browser resolves the names . and .. in a path, even if they are encoded. The server removes the semicolon behind them.
const DOT_SEGMENT = /(?<=^[^?]*\/)\.\.?(?=[/?]|$)/g
const MAX_THROTTLE_SECONDS = 10

async function request(path, options) {
  let response, body
  try {
    response = await fetch(new URL(path.replace(DOT_SEGMENT, '$&;'), API), options)
    body = await response.json()
  } catch (error) {
    throw error.name === 'AbortError' ? error : Object.assign(new Error('The node does not respond.'), { status: 0 })
  }
  // A request above a quota has changed nothing, so it can be repeated.
  const seconds = Number(response.headers.get('Retry-After'))
  if (response.status === 429 && seconds <= MAX_THROTTLE_SECONDS) {
    await new Promise(resolve => setTimeout(resolve, seconds * 1000))
    return request(path, options)
  }
  if (!response.ok) throw Object.assign(new Error(body.error), { status: response.status })
  return body
}

export const get = (path, params, signal) => request(withParams(path, params), { signal })

export const post = (path, body, signal) => request(path, {
  method: 'POST', headers: { 'Content-Type': 'application/json', 'X-Requested-By': 'console' }, body: JSON.stringify(body), signal
})

/** Makes all polls of this tab load at once, after a change. */
export const refresh = () => dispatchEvent(new Event('refresh'))

/**
 * Loads a resource, and again at each interval while the tab is visible and live. Returns `{ data, error }`.
 * The last data stays during an error, and while other parameters load. A null path loads nothing.
 */
export function usePoll(path, params, intervalMs = 2000) {
  const [state, setState] = useState({})
  const isLive = useRef()
  isLive.current = useSession().isLive
  const url = path && withParams(path, params)
  useEffect(() => {
    if (!url) return
    let timer, running
    const tick = () => {
      if (isLive.current && !document.hidden) load()
      else timer = setTimeout(tick, intervalMs)
    }
    const stop = () => {
      clearTimeout(timer)
      running?.abort()
    }
    async function load() {
      stop()
      const { signal } = running = new AbortController()
      const result = await get(url, {}, signal).then(data => ({ data }), error => ({ error }))
      if (signal.aborted) return
      setState(last => ({ path, data: last.path === path ? last.data : undefined, ...result }))
      // Another request would make the browser ask for a login again.
      if (result.error?.status !== 401) timer = setTimeout(tick, intervalMs)
    }
    load()
    addEventListener('refresh', load)
    return () => {
      stop()
      removeEventListener('refresh', load)
    }
  }, [url])
  return state.path === path ? state : {}
}
