// Preact with its templates. A value in a template always becomes text, never HTML.
import { h, createContext } from '../vendor/preact.js'
import { useContext, useLayoutEffect, useRef, useState } from '../vendor/hooks.js'
import htm from '../vendor/htm.js'

export { render } from '../vendor/preact.js'
export { useEffect, useErrorBoundary, useLayoutEffect, useMemo, useRef, useState } from '../vendor/hooks.js'

export const html = htm.bind(h)

export const Session = createContext({ isLive: true })

/** Returns the response of /api/status, together with `isLive` and `theme`. */
export const useSession = () => useContext(Session)

/** Returns a ref for an element, and the width of that element in pixels. */
export function useWidth() {
  const ref = useRef()
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => requestAnimationFrame(() => setWidth(Math.floor(entry.contentRect.width))))
    observer.observe(ref.current)
    setWidth(ref.current.clientWidth)
    return () => observer.disconnect()
  }, [])
  return [ref, width]
}
