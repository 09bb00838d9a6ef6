// Runs a search or a live tail as a series of short requests. Only the current page of messages is kept.
import { post } from '../lib/api.js'
import { path } from '../lib/route.js'

export const PAGE = 100
const MIN_BARS = 16
const MAX_BARS = 120
const POLL_MS = 1000
const MAX_SLICES_PER_POLL = 8

const pause = () => new Promise(resolve => setTimeout(resolve, POLL_MS))
const positionsOf = rows => rows.map(({ partition, offset }) => ({ partition, offset }))

class Reading {
  rows = []
  totals = { searched: 0, matches: 0, uncommitted: 0, notJson: 0 }
  gaps = new Map()
  histogram = { widthMs: 1, counts: new Map() }
  #requests = new AbortController()

  constructor(topic, query, columns, onChange) {
    Object.assign(this, { topic, query, columns, onChange })
  }

  /** Takes steps until there is nothing to do. A step that fails changes nothing, so it can be repeated. */
  async run() {
    if (this.isRunning) return
    Object.assign(this, { isRunning: true, error: null })
    try {
      do this.onChange()
      while (await (this.isStale ? this.#reload() : this.step()))
    } catch (error) {
      this.error = error
    }
    this.isRunning = false
    this.onChange()
  }

  update(changes) {
    Object.assign(this, changes).run()
    this.onChange()
  }

  close() {
    this.isClosed = true
    this.#requests.abort()
  }

  async request(slice) {
    const found = await post(path`topics/${this.topic}/search`, { ...this.query, columns: this.columns, ...slice }, this.#requests.signal)
    if (!this.isStale) this.columns ??= found.columns
    for (const gap of found.progress.gaps) {
      const key = `${gap.partition} ${gap.reason}`, known = this.gaps.get(key) ?? gap
      this.gaps.set(key, { ...gap, from: Math.min(gap.from, known.from), to: Math.max(gap.to, known.to) })
    }
    return found
  }

  /** Adds up the progress of a slice. The widths of buckets are powers of two, so wider ones are exact. */
  add({ histogram: { fromMs, widthMs, counts }, ...progress }) {
    for (const name in this.totals) this.totals[name] += progress[name]
    const buckets = [...this.histogram.counts, ...counts.map((count, index) => [fromMs + index * widthMs, count])]
    const times = buckets.map(([ms]) => ms), sums = new Map()
    const share = this.isCounting ? this.totals.searched / (this.totals.searched + this.remaining || 1) : 1
    let width = Math.max(widthMs, this.histogram.widthMs)
    while (Math.max(...times) - Math.min(...times) > width * Math.max(MIN_BARS, share * MAX_BARS)) width *= 2
    for (const [ms, count] of buckets) sums.set(ms - ms % width, (sums.get(ms - ms % width) ?? 0) + count)
    this.histogram = { widthMs: width, counts: sums }
  }

  async #reload() {
    this.isStale = false
    try {
      this.rows = (await this.request({ positions: this.positions })).messages
    } catch (error) {
      this.isStale = true
      throw error
    }
    return true
  }
}

/** Lists matches until the page is full, and then counts the others. A cursor is undefined at the start, and null at the end. */
export class Search extends Reading {
  pages = [[]]
  page = 0
  busyMs = 0
  remaining = 0
  #listCursor
  #countCursor

  get positions() { return this.pages[this.page] }
  get isCounting() { return Boolean(this.query.where || this.query.fromMs || this.query.toMs) }
  get isComplete() { return this.#countCursor === null }
  get hasOlder() { return this.page + 1 < this.pages.length || (this.positions.length === PAGE && this.#hasUnlisted) }
  get #hasUnlisted() {
    return this.#listCursor !== null && !(this.isComplete && !this.gaps.size && this.pages.flat().length >= this.totals.matches)
  }

  turnTo(page) {
    this.pages[page] ??= []
    this.update({ page, isStale: true, isStopped: false })
  }

  async step() {
    const { positions } = this, startMs = performance.now()
    const limit = this.#hasUnlisted ? PAGE - positions.length : 0
    if (this.isStopped || (limit === 0 && (this.isComplete || !this.isCounting))) return false
    const cursor = limit > 0 ? this.#listCursor : this.#countCursor
    const { messages, progress } = await this.request({ cursor, limit })
    if (limit > 0) {
      this.#listCursor = progress.cursor
      positions.push(...positionsOf(messages))
      this.rows = [...this.rows, ...messages]
    }
    if (cursor === this.#countCursor) {
      this.#countCursor = progress.cursor
      this.remaining = progress.remaining
      this.busyMs += performance.now() - startMs
      this.add(progress)
    }
    return true
  }
}

/** Searches the new messages once a second. If there are too many, it skips the older ones. */
export class Tail extends Reading {
  skipped = 0
  #after = ''

  get positions() { return positionsOf(this.rows) }

  async step() {
    if (this.#after) await pause()
    this.isWaiting = Boolean(this.#after) && this.isHeld()
    if (this.isWaiting) return !this.isClosed
    const slices = [await this.request({ after: this.#after })]
    const rows = slices[0].messages
    while (slices.at(-1).progress.cursor && rows.length < PAGE && slices.length < MAX_SLICES_PER_POLL) {
      slices.push(await this.request({ cursor: slices.at(-1).progress.cursor, limit: PAGE - rows.length }))
      rows.push(...slices.at(-1).messages)
    }
    if (this.#after) {
      if (this.isHeld()) return true
      slices.forEach(slice => this.add(slice.progress))
      this.skipped += slices.at(-1).progress.remaining
    }
    this.#after = slices[0].after
    this.rows = [...rows, ...this.rows].slice(0, PAGE)
    return true
  }
}
