// The rules of .ci/lint. The files of the console and the site's theme run in a browser, and all others in Node.js.
const js = require('@eslint/js')
const globals = require('globals')

const inBrowser = ['console/src/main/resources/**', 'docs/site/.vitepress/theme/**']

module.exports = [
  js.configs.recommended,
  { files: inBrowser, languageOptions: { globals: globals.browser } },
  { ignores: inBrowser, languageOptions: { globals: globals.node } },
]
