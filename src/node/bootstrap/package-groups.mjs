// @ts-check

/**
 * @typedef {import('./package-groups.d.mts').Group} Group
 * @typedef {import('./package-groups.d.mts').Locked} Locked
 */

/**
 * A fresh clone installs its npm packages in these groups, in this order, so that set-up can work meanwhile.
 *
 * @type {Group[]}
 */
export const GROUPS = ['set-up', 'page', 'tools']

/** What set-up itself imports. */
const OF_SETUP = `
  @exodus/bytes @hono/node-server @noble/hashes @prometheus-io/lezer-promql @renovatebot/pep440 chardet fflate hono
  modern-tar pyodide re2js smol-toml temporal-polyfill yaml zod
`
  .trim()
  .split(/\s+/)

/** Large packages that the page does not need. Any that is not listed is installed with the page's. */
const OF_TOOLS = `
  @astral-sh/ruff-wasm-nodejs @axe-core/playwright @electric-sql/pglite @playwright/test @simplewebauthn/server
  @types/markdown-it-container @types/node @types/pg @types/react @types/react-dom @types/ws fast-check
  jose jsqr knip kysely openid-client oxfmt oxlint pg pg-boss pino playwright-core prom-client
  puppeteer-core pyright read-excel-file scorm-again typescript write-excel-file
`
  .trim()
  .split(/\s+/)

/** Returns the folder in node_modules that holds an entry of the lock, directly or in its own node_modules. */
const topOf = (/** @type {string} */ place) => place.slice('node_modules/'.length).split('/node_modules/')[0]

/**
 * Returns the folders of a group in node_modules: its packages and all that they need, unless an earlier group has it.
 *
 * @param {Locked} locked
 * @param {Group} group
 */
export function membersOf(locked, group) {
  const { devDependencies = {} } = locked['']
  const ofSetup = withDependencies(locked, OF_SETUP)
  if (group === 'set-up') return [...ofSetup]
  const early = Object.keys(devDependencies).filter((name) => !OF_TOOLS.includes(name))
  const ofPage = withDependencies(locked, [...ofSetup, ...early])
  if (group === 'page') return [...ofPage].filter((name) => !ofSetup.has(name))
  return [...new Set(Object.keys(locked).filter(Boolean).map(topOf))].filter((name) => !ofPage.has(name))
}

/** @param {Locked} locked @param {string[]} names */
function withDependencies(locked, names) {
  const found = new Set(names)
  for (const name of found) {
    for (const [place, entry] of Object.entries(locked)) {
      if (topOf(place) !== name) continue
      const peers = Object.keys(entry.peerDependencies ?? {}).filter((one) => !entry.peerDependenciesMeta?.[one])
      for (const needed of [...Object.keys({ ...entry.dependencies, ...entry.optionalDependencies }), ...peers])
        if (!(`${place}/node_modules/${needed}` in locked) && `node_modules/${needed}` in locked) found.add(needed)
    }
  }
  return found
}

/**
 * Returns the lock of a project that has only one group's packages, at the same places and with the same hashes.
 * Given the registry, it also has the usual address of each archive. That spares npm the list of each package's
 * versions, which is over a third of its download.
 *
 * @param {Locked} locked
 * @param {Group} group
 * @param {string} [registry]
 * @returns {Locked}
 */
export function lockOf(locked, group, registry) {
  const members = membersOf(locked, group)
  const own = Object.entries(locked).filter(([place]) => members.includes(topOf(place)))
  /** @type {Record<string, string>[]} */
  const [dependencies, optionalDependencies] = [{}, {}]
  /** @type {Locked} */
  const lock = { '': { dependencies, optionalDependencies } }
  for (const [place, { version = '', integrity, optional, os, cpu, libc, bin, ...needs }] of own) {
    const name = place.split('node_modules/').at(-1) ?? ''
    const isHere = (/** @type {string} */ other) =>
      members.includes(other) || `${place}/node_modules/${other}` in locked
    const here = (/** @type {Record<string, string>} */ all = {}) =>
      Object.fromEntries(Object.entries(all).filter(([other]) => isHere(other)))
    lock[place] = {
      ...{ version, integrity, optional, os, cpu, libc, bin },
      resolved: registry && `${registry.replace(/\/$/, '')}/${name}/-/${name.split('/').at(-1)}-${version}.tgz`,
      dependencies: here(needs.dependencies),
      optionalDependencies: here(needs.optionalDependencies),
    }
    if (place !== `node_modules/${name}`) continue
    if (!optional) dependencies[name] = version
    else if (os || cpu) optionalDependencies[name] = version
  }
  return lock
}
