// Draws the cards and links of a topology. The server has placed them from left to right.
import { html, useEffect, useState, useSize } from '../lib/ui.js'
import { setParams } from '../lib/route.js'
import { bytes, count, duration, percent, rate, rough, shorten } from '../lib/format.js'
import { curve, pace } from '../lib/chart.js'

const WIDTH = 146, HEIGHT = 78, COLUMN = 180, MARGIN = 22, ROW_GAP = 84
const USUAL_ZOOM = 0.86, READABLE_ZOOM = 0.6, MIN_COLUMNS = 4, MAX_WRAPPED_LINKS = 3

export function Graph({ cards: unplaced, links, omittedCards, tasks, chosen, toggled }) {
  const [frame, available, availableHeight] = useSize()
  const [wantsAll, setWantsAll] = useState()
  const fitOf = layout => Math.min(1, (available - 1) / layout.width, (availableHeight - 1) / layout.height)
  const [usual, flatter] = [USUAL_ZOOM, READABLE_ZOOM].map(zoom => wrap(unplaced, links, available / zoom))
  const whole = fitOf(flatter) > fitOf(usual) ? flatter : usual, fit = fitOf(whole)
  const isLarge = fit > 0 && fit < USUAL_ZOOM, showsAll = !isLarge || (wantsAll ?? fit >= READABLE_ZOOM)
  const { width, height, place } = showsAll ? whole : usual
  const cards = unplaced.map(card => ({ ...card, at: place(card.at) }))
  const byId = new Map(cards.map(card => [card.id, card]))
  const toggle = part => setParams({ toggled: [...new Set(toggled).symmetricDifference(new Set([String(part)]))].join() })
  const select = card => card.id.startsWith('part:') ? toggle(card.subTopology) : setParams({ step: card.id })
  useEffect(() => {
    frame.current.querySelector('[aria-pressed=true]')?.scrollIntoView({ block: 'nearest', inline: 'center' })
  }, [chosen, available, showsAll])
  return html`<div class="canvas" ref=${frame}>
    <div class="map" style=${{ ...rectangle(0, 0, width, height), zoom: showsAll ? fit : USUAL_ZOOM }}>
      ${parts(cards, links).map(({ id, areas: [first, ...others], canCollapse }) => html`
      ${others.map(area => html`<div class="part" style=${area}></div>`)}
      <div class="part" style=${first}>
        <button disabled=${!canCollapse} onClick=${() => toggle(id)}>
          ${tasks[id] ? count(tasks[id], 'task') : `sub-topology ${id}`}${canCollapse && ' · collapse'}
        </button>
      </div>`)}
      <svg aria-hidden="true">${links.map(({ from, to, path }) => html`
        <${Link} spots=${path.map(place)} from=${byId.get(from)} to=${byId.get(to)}/>`)}
      </svg>
      ${cards.map(card => html`<${Card} key=${card.id} ...${card} isChosen=${card.id === chosen} onClick=${() => select(card)}/>`)}
    </div>
  </div>
  ${isLarge && html`<p class="note">${!showsAll && 'The topology is larger than this view. Scroll to see the rest. '}
    <button class="act" onClick=${() => setWantsAll(!showsAll)}>${showsAll ? 'Zoom in' : 'Fit to view'}</button>
  </p>`}
  ${!cards.length && html`<p class="empty">The topology has not been sent. Apache Kafka Streams needs group.protocol=streams for that.</p>`}
  ${omittedCards > 0 && html`<p class="note">${count(omittedCards, 'further card')} cannot be drawn. Collapse some sub-topologies.</p>`}`
}

/** Breaks a long and thin topology into rows, like a line of text. Returns its size, and a function that moves a spot to its row. */
function wrap(cards, links, available) {
  const spots = [...cards.map(card => card.at), ...links.flatMap(link => link.path)]
  const column = ({ x }) => Math.floor(x / COLUMN)
  const total = 1 + Math.max(0, ...spots.map(column)), fitting = Math.floor((available - 2 * MARGIN) / COLUMN)
  const crossing = (link, perRow) => new Set(link.path.map(spot => Math.floor(column(spot) / perRow))).size > 1
  const even = Math.ceil(total / Math.ceil(total / fitting)), breaks = Math.ceil(total / even) - 1
  const canWrap = fitting >= MIN_COLUMNS && links.every(({ path }) => path[0].x < path[1].x)
    && links.filter(link => crossing(link, even)).length <= MAX_WRAPPED_LINKS * breaks
  const perRow = canWrap ? even : total, rowOf = spot => Math.floor(column(spot) / perRow)
  let height = 0
  const rows = Array.from({ length: spots.length && Math.ceil(total / perRow) }, (unused, row) => {
    const ys = spots.filter(spot => rowOf(spot) === row).map(spot => spot.y)
    const top = height, shift = top + (ROW_GAP + HEIGHT) / 2 + 8 - Math.min(...ys)
    height += Math.max(...ys) - Math.min(...ys) + HEIGHT + ROW_GAP
    return { top, shift }
  })
  const place = spot => {
    const { top, shift } = rows[rowOf(spot)]
    return { x: MARGIN + (column(spot) % perRow + 0.5) * COLUMN, y: spot.y + shift, rowTop: top }
  }
  return { width: perRow * COLUMN + 2 * MARGIN, height, place }
}

const rectangle = (x, y, width, height) => ({ left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` })

/**
 * Returns the area around the operators of each sub-topology. Where one rectangle would cover another card, the area consists of
 * rectangles around single operators and linked pairs.
 */
function parts(cards, links) {
  const operators = cards.filter(card => card.subTopology >= 0)
  const bounds = some => ['x', 'y'].flatMap(axis => [Math.min, Math.max].map(pick => pick(...some.map(card => card.at[axis]))))
  const covers = ([x0, x1, y0, y1], { x, y }) => x >= x0 && x <= x1 && y > y0 - HEIGHT - 30 && y < y1 + HEIGHT + 10
  const area = ([x0, x1, y0, y1]) => rectangle(x0 - WIDTH / 2 - 10, y0 - HEIGHT / 2 - 30, x1 - x0 + WIDTH + 20, y1 - y0 + HEIGHT + 40)
  return [...Map.groupBy(operators, card => `${card.subTopology} ${card.at.rowTop}`).values()].map(own => {
    const id = own[0].subTopology, others = cards.filter(card => card.subTopology !== id)
    const isFree = some => !others.some(card => covers(some, card.at))
    const pairs = () => links.map(link => own.filter(card => card.id === link.from || card.id === link.to)).filter(pair => pair.length > 1)
    const areas = isFree(bounds(own)) ? [bounds(own)] : [...own.map(card => bounds([card])), ...pairs().map(bounds).filter(isFree)]
    return { id, areas: areas.map(area), canCollapse: cards.length - others.length > 1 }
  })
}

function Link({ spots, from, to }) {
  const half = from.at.rowTop === to.at.rowTop && to.at.x < from.at.x ? -WIDTH / 2 : WIDTH / 2
  const way = spots.slice(1).map((next, i) => {
    const start = { ...spots[i], x: spots[i].x + half }, end = { ...next, x: next.x - half }
    const piece = start.rowTop === end.rowTop ? curve([start, end])
      : `M${start.x},${start.y}q26,0 26,26V${end.rowTop - 26}q0,26 -26,26H${end.x}q-26,0 -26,26V${end.y - 26}q0,26 26,26`
    return i ? piece.replace('M', 'L') : piece
  }).join('')
  const perSecond = Math.min(from.rate ?? to.rate, to.rate ?? from.rate)
  return html`<path class="bed" d=${way} stroke-width=${Math.min(22, 5 + Math.sqrt(perSecond) / 4)}/>
    ${perSecond > 0 && html`<path class="drops ${toneOf(to)}" d=${way} style=${pace(perSecond)}/>`}`
}

const toneOf = card => card.isStuck || (card.method === 'dead letter topic' && card.rate > 0) ? 'bad' : card.isBottleneck ? 'slow' : ''

function Card({ isChosen, onClick, ...card }) {
  const { name, method, line, at, busy, lagMs, stateBytes, dropped, waiting } = card
  const isTopic = card.subTopology < 0
  // The level of a backlog is logarithmic: empty at one second, full at one day.
  const level = lagMs > 1000 && Math.min(1, Math.log(lagMs / 1000) / Math.log(86_400))
  const load = card.isStuck ? 'stuck' : busy != null && (!isTopic || card.isBottleneck) && `${percent(busy)} busy`
  const note = dropped > 0 ? `${rough(dropped)} dropped` : waiting > 0 ? `${rough(waiting)} waiting` : stateBytes > 0 && bytes(stateBytes)
  return html`<button class="box ${isTopic ? 'round' : ''} ${toneOf(card)}" aria-pressed=${isChosen} title="${name} ${line}" onClick=${onClick}
    style=${rectangle(at.x - WIDTH / 2, at.y - HEIGHT / 2, WIDTH, HEIGHT)}>
    ${level && html`<svg class="pool" viewBox="0 0 146 78" aria-hidden="true">
      <path d="M-2,${70 - level * 70}q18,-5 37.5,0t37.5,0t37.5,0t37.5,0V82H-2Z"/>
    </svg>`}
    <b>${shorten(name, 16)}</b>
    <small>${[name !== method ? method : !note && line, note].filter(Boolean).join(' · ')}</small>
    <span>${level ? `${duration(lagMs)} lag` : card.rate != null && rate(card.rate)}<em>${load}</em></span>
    ${load && html`<i style=${{ width: percent(busy) }}></i>`}
  </button>`
}
