// Formats the numbers of the API. Null and negative numbers are unknown.
const known = format => value => value == null || value < 0 ? '–' : format(value)

export const number = known(value => value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 1 : 0 }))

export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`

/** Shortens millions: 8.9 M. */
export const rough = known(value => value < 1e6 ? number(value) : `${number(value / 1e6)} M`)

export const rate = known(value => `${rough(value)}/s`)

export const percent = known(fraction => `${Math.round(fraction * 100)}%`)

export const bytes = known(value => {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, value)) / 3))
  return `${number(value / 1000 ** power)} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`
})

export const duration = known(ms => {
  const seconds = Math.floor(ms / 1000), minutes = Math.floor(seconds / 60), hours = Math.floor(minutes / 60)
  const both = (large, rest, unit) => rest ? `${large} ${rest} ${unit}` : large
  if (ms === 0) return '0 s'
  if (ms < 0.1) return `${number(ms * 1000)} µs`
  if (ms < 1000) return `${number(ms)} ms`
  if (minutes < 1) return `${number(ms / 1000)} s`
  if (hours < 1) return both(`${minutes} min`, seconds % 60, 's')
  return hours < 48 ? both(`${hours} h`, minutes % 60, 'min') : count(Math.floor(hours / 24), 'day')
})

/** Describes the change of a lag per second. */
export const trend = growth => Math.abs(growth) < 0.1 ? '' : `${growth > 0 ? 'growing' : 'shrinking'} by ${rate(Math.abs(growth))}`

/** Turns PENDING_ERROR and PreparingRebalance into words. */
export const words = name => name.replace(/([a-z])([A-Z])/g, '$1 $2').replaceAll('_', ' ').toLowerCase().replace(/^./, c => c.toUpperCase())

/** Shortens a name in its middle, because names often differ only at their end. */
export const shorten = (name, length) => name.length > length ? `${name.slice(0, length / 2 - 1)}…${name.slice(-length / 2)}` : name

export const isUtc = () => localStorage.getItem('zone') === 'utc'

/** Returns 2026-01-31T12:00:00.000 in the chosen time zone, which is also the value of an input of type datetime-local. */
export function isoTime(ms) {
  const shifted = new Date(isUtc() ? ms : ms - new Date(ms).getTimezoneOffset() * 60_000)
  return isNaN(shifted) ? '' : shifted.toISOString().slice(0, -1)
}

export const parseTime = text => new Date(isUtc() ? `${text}Z` : text).getTime()

const timeOf = length => known(ms => {
  const [day, time] = isoTime(ms).split('T')
  return !day ? String(ms) : `${isoTime(Date.now()).startsWith(day) ? '' : `${day} `}${time.slice(0, length)}`
})

// These have the date unless it is today: 10:44, 10:44:51 and 10:44:51.207.
export const minute = timeOf(5)
export const second = timeOf(8)
export const timestamp = timeOf(12)
