import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import createMarkdownIt from 'markdown-it'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { readLock } from '../../src/node/packages/lock-file.ts'
import { WHEEL_PACKS } from '../../src/contract/packs.ts'
import { slugifyHeading, NOTICES_FILE } from '../../src/lib/manual.ts'
import { makePackage as makeHostPackage } from '../../tools/host/package.ts'
import { makePackage } from '../../tools/package/make.ts'
import { folder } from '../cli/faultline.ts'
import { REMOVED_WHEELS } from '../../tools/sandbox/removed-modules-step.ts'

const { dir, remove } = folder({ 'empty/.keep': '' })
afterAll(remove)

const md = createMarkdownIt()
const read = (file: string): string => fs.readFileSync(file, 'utf8')
const linksOf = (page: string): string[] => md.render(read(page)).match(/(?<=(href|src)=")(?![a-z]+:)[^"]+/g) ?? []

function isDead(page: string, link: string): boolean {
  const [name, anchor] = decodeURI(link).split('#')
  const target = name ? path.join(path.dirname(page), name) : page
  if (!fs.existsSync(target)) return true
  return (
    anchor !== undefined &&
    !read(target)
      .match(/(?<=^#+ ).+/gm)
      ?.map(slugifyHeading)
      .includes(anchor)
  )
}

describe.each([
  { name: 'faultline', make: makePackage, args: ['run', 'empty'], libraries: ['commander', 'hono', 'pg-boss'] },
  { name: 'faultline-host', make: makeHostPackage, args: ['empty'], libraries: ['commander', 'ws', 'yaml'] },
])('the package $name', ({ name, make, args, libraries }) => {
  const root = path.join(dir, 'node_modules', name)
  beforeAll(async () => void (await make(root)))

  it('has no dead link', () => {
    const pages = fs.globSync('**/*.md', { cwd: root }).map((page) => path.join(root, page))
    const links = pages.flatMap((page) => linksOf(page).map((link) => ({ page, link })))
    expect(links.length).toBeGreaterThan(300)
    expect(links.filter(({ page, link }) => isDead(page, link))).toEqual([])
  })

  it('names a page of the manual by a path that the user can open', () => {
    const { stderr } = spawnSync(process.execPath, [path.join(root, 'dist/main.js'), ...args], {
      cwd: dir,
      encoding: 'utf8',
      env: { ...process.env, XDG_CACHE_HOME: path.join(dir, 'cache') },
    })
    const page = path.join('node_modules', name, 'docs/projects/COMPOSE.md')
    expect(stderr).toContain(`Write one (${page})`)
    expect(read(path.join(dir, page))).toContain('# Compose files and Dockerfiles')
  })

  it('has the licence notices of its libraries and of the sandbox', () => {
    const notices = read(path.join(root, NOTICES_FILE))
    const parts = [...libraries, 'Pyodide', 'CPython', 'PostgreSQL', 'ONNX Runtime', 'ReDoc', 'swagger-ui-dist']
    expect(parts.filter((part) => !notices.includes(`=\n${part}`))).toEqual([])
    expect(notices.match(/=\n.* \(Python\)\n/g)).toHaveLength(
      readLock().length + WHEEL_PACKS.length + REMOVED_WHEELS.length,
    )
  })
})
