// The pages are plain Markdown, as GitHub shows them. The navigation comes from docs/README.md.
import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { slug } from 'github-slugger'

const root = fileURLToPath(new URL('../../..', import.meta.url)), docs = path.join(root, 'docs'), site = path.join(docs, 'site')
const read = page => fs.readFileSync(path.join(root, page), 'utf8')
const published = page => page.replace(/README\.md/, 'index.md')
const isPage = file => /^(docs\/.*|[A-Z]+)\.md$/.test(file)

/** Returns the entries for the pages that a text links to. A folder with a README gets the pages that this README lists. */
function entries(text, folder) {
  const pages = [...text.matchAll(/\[([^\]]+)\]\((\w[^)#:]*\.md)\)/g)]
  return pages.filter(([, , link], i) => pages.findIndex(other => other[2] === link) === i).map(([, text, link]) => {
    const page = path.posix.join(folder, link), hasPages = /(guides|design)\/.*README/.test(page)
    return { text, link: `/${published(page)}`, ...hasPages && { collapsed: true, items: entries(read(page), path.dirname(page)) } }
  })
}

const sidebar = read('docs/README.md').split('\n## ').slice(1)
  .map((section, i) => ({ text: section.split('\n')[0], collapsed: i > 1, items: entries(section, 'docs') }))

/** Adapts links to READMEs, to reports and to source files. */
function adaptLinks({ tokens, env }) {
  const inline = tokens.flatMap(token => token.children ?? [])
  inline.forEach((token, i) => {
    const link = token.type === 'link_open' && token.attrGet('href')
    if (!link || /^(#|\w+:)/.test(link)) return
    const file = path.relative(root, path.resolve(path.dirname(env.path), link.split('#')[0]))
    if (isPage(file)) token.attrSet('href', published(link))
    else if (file.startsWith('docs/')) token.attrSet('target', '_self')
    else if (process.env.SOURCE_URL) token.attrSet('href', `${process.env.SOURCE_URL}/${file}`)
    else token.type = inline.slice(i).find(next => next.type === 'link_close').type = 'text'
  })
}

export default {
  title: 'Splashdam',
  description: "A durable log with Kafka's protocol, and stream processing in one JVM",
  base: process.env.SITE_BASE,
  srcDir: root,
  srcExclude: fs.readdirSync(root, { withFileTypes: true }).filter(entry => entry.isDirectory() && entry.name !== 'docs')
    .map(({ name }) => `${name}/**`).concat('docs/site/**'),
  outDir: '../../target/site',
  cacheDir: '../../target/site-cache',
  rewrites: published,
  markdown: {
    anchor: { slugify: heading => slug(heading) },
    attrs: { disable: true },
    config(markdown) {
      markdown.core.ruler.push('links', adaptLinks)
      // Indented commands, and the results of examples, look like other code.
      markdown.core.ruler.push('plain', ({ tokens }) => tokens
        .filter(token => token.type === 'code_block' || /^(output|records)$/.test(token.info))
        .forEach(token => Object.assign(token, { type: 'fence', info: 'text' })))
    }
  },
  vite: { resolve: { alias: [{ find: /^vue(?=$|\/server-renderer)/, replacement: path.join(site, 'node_modules/vue') }] } },
  buildEnd: ({ outDir }) => fs.cpSync(docs, path.join(outDir, 'docs'), { recursive: true, filter: file => file !== site && !file.endsWith('.md') }),
  themeConfig: {
    nav: [
      { text: 'Documentation', link: '/docs/' },
      { text: 'Javadoc', link: '/javadoc/index.html', target: '_self' },
      { text: 'Changelog', link: '/CHANGELOG' }],
    sidebar,
    search: {
      provider: 'local',
      options: { _render: (text, env, markdown) => /^docs\/internals\/design|^CHANGELOG/.test(env.relativePath) ? '' : markdown.render(text, env) }
    }
  }
}
