// All view state is in the fragment of the URL: #/topics/orders/settings?filter=retention

/** Encodes the values of a template for a path: path`groups/${id}`. */
export const path = (parts, ...values) => String.raw(parts, ...values.map(encodeURIComponent))

/** Appends the parameters that have a value. */
export function withParams(base, params = {}) {
  const query = new URLSearchParams(Object.entries(params).filter(([, value]) => value != null && value !== '' && value !== false))
  return query.size ? `${base}?${query}` : base
}

/** Returns the address of a screen. */
export const href = (base, params) => `#/${withParams(base, params)}`

/** Returns the current view. Every component is rendered again when it changes. */
export function route() {
  const [, base, query] = location.hash.match(/^#?\/?([^?]*)\??(.*)$/s)
  return { base, segments: base.split('/').map(decode), params: Object.fromEntries(new URLSearchParams(query)) }
}

function decode(segment) {
  try {
    return decodeURIComponent(segment)
  } catch {
    return segment
  }
}

/** Returns the address of the current view with other parameters. */
export const hrefWith = changes => href(route().base, { ...route().params, ...changes })

/** Changes parameters without an entry in the browser's history. */
export function setParams(changes) {
  history.replaceState(null, '', hrefWith(changes))
  dispatchEvent(new Event('hashchange'))
}
