import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { keysUnder, IGNORED_KEYS, SUPPORTED_KEYS } from '../../src/lab/compose/supported-keys.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { findClosestName } from '../../src/lab/problems.ts'
import { read } from './helpers.ts'

const page = readFileSync(new URL('../../docs/projects/COMPOSE.md', import.meta.url), 'utf8')

describe('docs/projects/COMPOSE.md', () => {
  it('lists the very keys that the reader knows', () => {
    const withRemarks = [...page.matchAll(/^\| `([^`]+)` \|/gm)]
    const asInDocker = page.match(/^As in Docker: `[^]*?\n\n/gm)!.flatMap((list) => [...list.matchAll(/`([^`]+)`/g)])
    const documented = [...withRemarks, ...asInDocker].map((m) => m[1]!)
    expect(documented.toSorted()).toEqual([...SUPPORTED_KEYS].toSorted())
  })

  it('lists those that it leaves out', () => {
    const section = /## Keys that change nothing\n([\s\S]*?)\n## /.exec(page)![1]!
    const documented = [...section.matchAll(/^- `([^`]*)`: (.*)$/gm)].flatMap(([, parent, keys]) =>
      [...keys!.matchAll(/`([^`]+)`/g)].map((m) => `${parent}.${m[1]}`),
    )
    expect(documented.toSorted()).toEqual([...IGNORED_KEYS].toSorted())
  })

  it('shows an example that can be read', () => {
    const example = /```yaml\n([\s\S]*?)```/.exec(page)![1]!
    expect(read(example).problems).toEqual([])
  })
})

describe('the table of keys', () => {
  it('gives the keys directly under a place', () => {
    expect(keysUnder('')).toEqual([
      'name',
      'version',
      'services',
      'networks',
      'volumes',
      'secrets',
      'configs',
      'include',
    ])
    expect(keysUnder('services.*.deploy')).toEqual(['mode', 'replicas', 'restart_policy', 'resources'])
    expect(keysUnder('services.*.depends_on.*')).toEqual(['condition', 'required'])
  })

  it('finds the nearest name, and none where nothing is near', () => {
    expect(findClosestName('prots', ['expose', 'ports'])).toBe('ports')
    expect(findClosestName('helthcheck', ['healthcheck'])).toBe('healthcheck')
    expect(findClosestName('volumes', ['ports', 'expose'])).toBeNull()
    expect(findClosestName('ports', ['ports'])).toBeNull()
  })
})

describe('docs/projects/FUNCTIONS.md', () => {
  const text = readFileSync(new URL('../../docs/projects/FUNCTIONS.md', import.meta.url), 'utf8')
  const [compose = '', template = ''] = [...text.matchAll(/```yaml\n([\s\S]*?)```/g)].map((match) => match[1]!)

  it.each([
    ['compose.yaml', compose],
    ['template.yaml', template],
  ])('says how to call its first function in a %s', (file, example) => {
    const { lab } = readLab({ 'hello/app.py': '', [file]: example })
    const addresses = lab!.services.flatMap(({ name, ports, published }) => [
      ...ports.map((port) => `${name}:${port}`),
      ...published.map(({ host }) => `localhost:${host}`),
    ])
    const called = [...text.matchAll(/faultline run DIR --request 'GET http:\/\/([^/]+)\//g)].map((match) => match[1]!)
    expect(called.filter((address) => addresses.includes(address))).toHaveLength(1)
  })
})
