// Charts of the history. `points` is `{ timesMs, values }`.
import uPlot from '../vendor/uplot.js'
import { html, useLayoutEffect, useRef, useState, useSize } from './ui.js'
import { second } from './format.js'

/** An area chart that begins at 0, and ends at `max` or its highest value. It shows the value under the pointer. Children are drawn on top of it. */
export function Chart({ points: { timesMs, values }, format, height = 44, max, children }) {
  const [frame, width] = useSize()
  const holder = useRef(), plot = useRef()
  const [index, setIndex] = useState(null)
  const top = max ?? Math.max(0, ...values)
  useLayoutEffect(() => {
    const style = getComputedStyle(holder.current)
    plot.current = new uPlot({
      width, height, padding: [2, 0, 1, 0], legend: { show: false }, axes: [{ show: false }, { show: false }],
      cursor: { y: false, drag: { x: false } }, hooks: { setCursor: [chart => setIndex(chart.cursor.idx)] },
      scales: { x: { time: false }, y: { range: (chart, lowest, highest) => [0, max ?? (highest || 1)] } },
      series: [{}, { stroke: () => style.stroke, fill: () => style.fill, width: 1.5, points: { show: false } }]
    }, [[], []], holder.current)
    return () => plot.current.destroy()
  }, [width])
  useLayoutEffect(() => plot.current.setData([timesMs, values]))
  return html`<div class="chart" ref=${frame}>
    <div class="scale">${top > 0 && format(top)}</div>
    <div class="area"><div ref=${holder} aria-hidden="true"></div>${children}</div>
    <div class="axis">
      <span>${second(timesMs[0])}</span>
      <span>${timesMs[index] ? `${format(values[index])} at ${second(timesMs[index])}` : 'now'}</span>
    </div>
  </div>`
}

/** The latest value in large figures, above its chart. */
export const Figure = ({ name, note, tone, ...chart }) => html`<figure class=${tone}>
  <figcaption>${name}</figcaption>
  <p><b>${chart.format(chart.points.values.at(-1))}</b> ${note}</p>
  <${Chart} ...${chart}/>
</figure>`

/** Returns an SVG path through `{ x, y }` points that is horizontal at each of them. */
export const curve = points => points.map(({ x, y }, i) => {
  const last = points[i - 1]
  return last ? `C${(last.x + x) / 2},${last.y} ${(last.x + x) / 2},${y} ${x},${y}` : `M${x},${y}`
}).join('')

/** Returns the style of moving drops. It has few steps, because each change makes the drops jump. */
export const pace = rate => ({ '--pace': `${[6, 3, 1.6, 0.9, 0.5][Math.min(4, Math.floor(Math.log10(1 + rate * 1.3)))]}s` })
