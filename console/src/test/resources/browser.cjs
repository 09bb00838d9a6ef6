// Runs the steps of a test in Chromium. Each line of the input is the body of an async function, as a JSON string.
// Each line of the output is its result, or its error. Errors of the page fail the step during which they occur.
const { chromium } = require('playwright-core')
const axe = require('axe-core')
const assert = require('node:assert/strict')
const readline = require('node:readline')

const AsyncFunction = (async () => {}).constructor

async function main() {
  const browser = await chromium.launch({ executablePath: process.argv[2], args: ['--host-resolver-rules=MAP *.example 127.0.0.1'] })
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce', locale: 'en-GB' })
  const errors = []
  page.setDefaultTimeout(60_000)
  page.on('pageerror', error => errors.push(error.stack))
  // A refusal of the API is shown on the page, and tests look for it there.
  page.on('console', line => line.type() === 'error' && !line.location().url.includes('/api/') && errors.push(line.text()))

  const see = (text, within = 'body') => page.locator(within).getByText(text).filter({ visible: true }).first().waitFor()
  const click = name => page.getByRole('button', { name, exact: true }).or(page.getByRole('link', { name, exact: true })).last().click()

  /** Runs axe in both themes, of which one is narrow, and checks that the page does not scroll sideways. */
  async function checkAccessibility() {
    if (!await page.evaluate(() => 'axe' in window)) await page.evaluate(axe.source)
    for (const [colorScheme, width] of [['dark', 500], ['light', 1440]]) {
      await page.emulateMedia({ colorScheme })
      await page.setViewportSize({ width, height: 900 })
      const violations = await page.evaluate(async () => (await axe.run({ resultTypes: ['violations'], preload: false })).violations)
      assert.deepEqual(violations.flatMap(rule => rule.nodes.map(node => `${colorScheme}: ${node.html} ${node.failureSummary}`)), [])
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width)
    }
  }

  const tools = { page, see, click, checkAccessibility, assert, errors }
  for await (const line of readline.createInterface({ input: process.stdin })) {
    try {
      const result = await AsyncFunction(...Object.keys(tools), JSON.parse(line))(...Object.values(tools))
      assert.deepEqual(errors.splice(0), [])
      console.log(JSON.stringify({ result }))
    } catch (error) {
      const shown = await page.innerText('body').catch(() => '')
      console.log(JSON.stringify({ error: `${error.message}\n${errors.splice(0).join('\n')}\n${page.url()} shows:\n${shown.slice(0, 3000)}` }))
    }
  }
  await browser.close()
}

main()
