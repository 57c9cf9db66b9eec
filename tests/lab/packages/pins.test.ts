import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import { Lock } from '../../../src/lab/packages/lock.ts'
import { listOlderVersions } from '../../../src/lab/packages/older-versions.ts'
import { listSubstitutedPackages, buildPackageNotes } from '../../../src/lab/packages/package-notes.ts'
import { resolve, type Distribution, type Refusal, type PackageQuery } from '../../../src/lab/packages/resolve.ts'
import { readFolderRequirements } from '../../../src/lab/packages/service-requirements.ts'
import { satisfiesSpecifier, computeHighestAllowed, repairSpecifier } from '../../../src/lab/packages/versions.ts'

/** Reads "name version requirement..." from each line. */
const releases = (text: string): Distribution[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.trim().split(' '))
    .map(([name, version, ...requires]) => ({ name: name!, version: version!, requires }))

const SANDBOX = releases(`
  fastapi 0.168.0 starlette>=1 pydantic>=2.9
  starlette 1.11.0
  pydantic 2.14.0
  flask 3.1.0 werkzeug>=3.1
  werkzeug 3.1.0
  requests 2.34.0 idna>=2.5
  idna 3.22
  sqlalchemy 2.1.0
  typing-extensions 4.16.0
`)
/** The newest first. */
const INDEX = releases(`
  fastapi 0.118.0 starlette<0.49 pydantic>=1.7,<3
  fastapi 0.105.0 starlette<0.28 pydantic>=1.7,<3
  fastapi 0.103.2 starlette<0.28 pydantic>=1.7,<3
  fastapi 0.95.0 starlette<0.27 pydantic<2 typing-extensions<4.5
  starlette 0.26.1
  pydantic 2.5.0
  pydantic 1.10.7
  flask 2.0.1 werkzeug>=2
  werkzeug 2.3.0
  werkzeug 2.0.3
  flask-admin 3.1.1 flask>=3
  flask-admin 3.1.0 flask>=3
  flask-admin 3.0.0 flask>=2.2
  flask-admin 2.5.0 flask>=1.*,>dev
  flask-new 1.0 flask>=3
  idna 3.4
  sqlalchemy 2.0.50
  sqlalchemy 2.0.12
`)

async function resolved(list: string | Files, lock = new Lock(''), python?: string, failure?: Refusal) {
  const declared = readFolderRequirements(
    typeof list === 'string' ? { 'requirements.txt': list } : list,
    '',
    [],
    python,
  )
  const asked: string[] = []
  const find = async (wanted: readonly PackageQuery[]) => {
    asked.push(...wanted.map(({ name, specifier }) => name + specifier))
    return new Map(
      wanted.map(({ name, specifier }) => [
        name,
        (name === 'starlette' ? failure : undefined) ??
          INDEX.find((one) => one.name === name && satisfiesSpecifier(one.version, specifier)) ?? {
            reason: 'has no such version',
          },
      ]),
    )
  }
  const resolution = await resolve(declared, (name) => SANDBOX.find((one) => one.name === name), { find }, lock)
  return {
    resolution,
    asked,
    versions: resolution.packages.map(({ name, version }) => `${name} ${version}`).sort(),
    notes: buildPackageNotes(declared, resolution),
  }
}

describe('[P14] the versions that a project pins', () => {
  it('take the place of the sandbox’s, with what they need', async () => {
    const { versions, resolution, notes } = await resolved('fastapi==0.95.0\nrequests\n')
    expect(versions).toEqual(['fastapi 0.95.0', 'pydantic 1.10.7', 'starlette 0.26.1'])
    expect(resolution.replacing).toHaveLength(3)
    expect(listOlderVersions(resolution)).toEqual([])
    expect(notes).toEqual([
      "requirements.txt: these run in the sandbox's version, which serves as well: typing-extensions 4.16.0 (fastapi: <4.5).",
    ])
  })

  it('cost nothing where the sandbox’s fit', async () => {
    expect(await resolved('fastapi>=0.100\nflask==3.1.*\n')).toMatchObject({ asked: [], notes: [] })
  })

  it('come from a lock, also for what the sandbox’s own packages need', async () => {
    const { versions } = await resolved({
      'pyproject.toml': '[project]\ndependencies = ["requests"]\n',
      'uv.lock': '[[package]]\nname = "idna"\nversion = "3.4"\n[[package]]\nname = "flask"\nversion = "2.0.1"\n',
    })
    expect(versions).toEqual(['idna 3.4'])
  })

  it('are chosen by the markers for the image’s Python', async () => {
    const list = 'idna==3.4 ; python_version >= "3.9" and python_full_version < "3.10.0"\n'
    expect((await resolved(list, undefined, '3.9')).versions).toEqual(['idna 3.4'])
    expect((await resolved(list, undefined, '3.10')).versions).toEqual([])
  })

  it('get the companions of their time, unless the project names others', async () => {
    expect((await resolved('flask==2.0.1\n')).versions).toEqual(['flask 2.0.1', 'werkzeug 2.0.3'])
    expect((await resolved('flask==2.0.1\nwerkzeug>=2.3,<3\n')).versions).toEqual(['flask 2.0.1', 'werkzeug 2.3.0'])
    expect((await resolved('fastapi\npydantic<2\n')).versions).toContain('fastapi 0.118.0')
  })

  it('take a dependant back to a series that accepts them', async () => {
    const { versions, asked } = await resolved('flask==2.0.1\nflask-admin\n')
    expect(versions).toEqual(['flask 2.0.1', 'flask-admin 2.5.0', 'werkzeug 2.0.3'])
    expect(asked.filter((one) => one.startsWith('flask-admin'))).toHaveLength(3)
  })

  it('yield to a dependant that has no such series, which the lock remembers for this list', async () => {
    const [list, lock] = ['flask==2.0.1\nflask-new\n', new Lock('')]
    const first = await resolved(list, lock)
    expect(first.versions).toEqual(['flask-new 1.0'])
    expect(first.notes).toEqual([
      'requirements.txt:1: flask 3.1.0 runs instead of flask==2.0.1, because flask-new 1.0 needs flask>=3.',
    ])
    expect(await resolved(list, new Lock(lock.text()))).toMatchObject({ asked: ['flask-new'], notes: first.notes })
    expect((await resolved('flask==2.0.1\n', new Lock(lock.text()))).versions).toContain('flask 2.0.1')
  })

  it('are substituted where they cannot run, with the line and the reason', async () => {
    const { resolution, versions, asked } = await resolved('fastapi==0.118.0\npydantic==2.5.0\nsqlalchemy==2.0.12\n')
    expect(versions).toEqual(['fastapi 0.118.0', 'sqlalchemy 2.0.50', 'starlette 0.26.1'])
    expect(asked.join()).not.toContain('pydantic')
    expect(listSubstitutedPackages(resolution)).toMatchObject([
      { name: 'pydantic', line: 2, version: '2.14.0', message: expect.stringContaining('pydantic-core') as string },
      { name: 'sqlalchemy', line: 3, version: '2.0.50', isHarmless: false },
    ])
  })

  it("move to the nearest FastAPI that works with the sandbox's pydantic", async () => {
    expect((await resolved('fastapi==0.103.2\n')).versions).toContain('fastapi 0.105.0')
  })

  it('fall back together with their dependants if a comment asks for the sandbox’s version', async () => {
    const { versions, resolution, notes } = await resolved(
      'fastapi==0.95.0\nstarlette==0.26.1\npydantic==1.10.7  # faultline: use-sandbox Pydantic\nidna==3.4\n',
    )
    expect(versions).toEqual(['idna 3.4'])
    expect(listOlderVersions(resolution)).toEqual(['fastapi', 'pydantic', 'starlette'])
    expect(notes.map((note) => note.replace(/.* because /, ''))).toEqual([
      'fastapi 0.95.0 needs pydantic<2, but 2.14.0 runs here.',
      'fastapi 0.168.0 needs starlette>=1.',
      "requirements.txt:3 asks for the sandbox's version.",
    ])
    expect((await resolved('# faultline: use-sandbox\nfastapi==0.95.0\nidna==3.4\n')).asked).toEqual([])
  })

  it('all wait while one of them cannot be fetched, and the lock forgets that', async () => {
    const lock = new Lock('')
    const failure = { reason: 'could not be fetched', isTemporary: true }
    const { versions, notes } = await resolved('fastapi==0.95.0\nidna==3.4\n', lock, undefined, failure)
    expect([versions, lock.isChanged]).toEqual([[], false])
    expect(notes[0]).toContain("requirements.txt:1: starlette could not be fetched. So the sandbox's versions run.")
  })

  it('never leave a replaced package at odds with a dependant that the project has left open', async () => {
    const lines = [...INDEX, ...SANDBOX].flatMap(({ name, version }) => [name, `${name}<=${version}`])
    const property = fc.property(fc.uniqueArray(fc.constantFrom(...lines), { maxLength: 5 }), async (list) => {
      const { packages, replacing, needed } = (await resolved(list.join('\n'))).resolution
      const running = needed.flatMap((name) => [...packages, ...SANDBOX].find((one) => one.name === name) ?? [])
      for (const text of running.flatMap(({ requires }) => requires)) {
        const [, name, specifier] = /^([a-z-]+)(.*)$/.exec(text)!
        expect(
          satisfiesSpecifier(replacing.find((one) => one.name === name)?.version ?? '', repairSpecifier(specifier!)),
          text,
        ).toBe(true)
      }
    })
    await fc.assert(property, { seed: 37, numRuns: 150 })
  })
})

it('[P14] no version that a specifier allows lies above its highest', async () => {
  const version = fc.array(fc.nat(3), { minLength: 2, maxLength: 3 }).map((steps) => steps.join('.'))
  const clause = fc.oneof(
    fc.tuple(fc.constantFrom('<', '<=', '==', '~=', '>=', '!='), version).map((parts) => parts.join('')),
    version.map((one) => `==${one}.*`),
  )
  const property = fc.property(fc.array(clause, { maxLength: 2 }), version, (clauses, one) => {
    const specifier = clauses.join(',')
    return !satisfiesSpecifier(one, specifier) || satisfiesSpecifier(one, `<=${computeHighestAllowed(specifier)}`)
  })
  await fc.assert(property, { seed: 1, numRuns: 500 })
  expect(['<2.0.0', '~=1.4.2', '==2.0.3,<3'].map(computeHighestAllowed)).toEqual(['1.99999', '1.4.99999', '2.0.3'])
})
