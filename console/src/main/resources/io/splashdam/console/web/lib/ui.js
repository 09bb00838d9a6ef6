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

/** Returns a ref for an element, and the width and height of that element in pixels. */
export function useSize() {
  const ref = useRef()
  const [width, setWidth] = useState(0), [height, setHeight] = useState(0)
  useLayoutEffect(() => {
    const measure = size => { setWidth(Math.floor(size.width)); setHeight(Math.floor(size.height)) }
    const observer = new ResizeObserver(([entry]) => requestAnimationFrame(() => measure(entry.contentRect)))
    observer.observe(ref.current)
    measure({ width: ref.current.clientWidth, height: ref.current.clientHeight })
    return () => observer.disconnect()
  }, [])
  return [ref, width, height]
}
