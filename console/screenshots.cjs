// Takes the pictures of docs/operating/monitoring.md#the-console from `bin/splashdam demo --console`. It needs what the browser tests need, and about a minute:
//
//     NODE_PATH=target/node/node_modules node console/screenshots.cjs
const { chromium } = require('playwright-core')
const { spawn } = require('node:child_process')
const path = require('node:path')
const readline = require('node:readline')

const root = path.join(__dirname, '..')

async function addressOf(demo) {
  for await (const line of readline.createInterface({ input: demo.stdout })) {
    if (line.includes('console=')) return line.match(/console=(\S+)/)[1]
  }
  throw new Error('The demo has ended; run bin/splashdam demo --console to see why')
}

async function takePictures(address) {
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell' })
  const page = await browser.newPage({ viewport: { width: 1440, height: 860 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(120_000)
  async function take(name, colorScheme, screen, ready) {
    await page.emulateMedia({ colorScheme })
    await page.goto(`${address}/#/${screen}`)
    await ready()
    await page.waitForTimeout(1500)
    await page.screenshot({ path: path.join(root, 'docs', 'console', `${name}.png`) })
    console.log(`docs/console/${name}.png`)
  }
  await take('overview', 'light', 'overview', () => page.getByText(/records \(\d\d s\)/).waitFor())
  await take('topology', 'dark', 'streams/checkout', () => page.getByText('Where the time goes').waitFor())
  const where = encodeURIComponent('Oslo and value.total > 50')
  await take('messages', 'light', `topics/orders?where=${where}`, () => page.locator('tbody tr').nth(2).click())
  await take('errors', 'light', 'errors/orders-dead', () => page.getByText('declined').first().click())
  await browser.close()
}

const demo = spawn(path.join(root, 'bin', 'splashdam'), ['demo', '--console'], { stdio: ['ignore', 'pipe', 'ignore'] })
addressOf(demo).then(takePictures).finally(() => demo.kill())
