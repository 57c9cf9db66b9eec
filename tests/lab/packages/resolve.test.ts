import { describe, expect, it } from 'vitest'
import { readMetadata } from '../../../src/lab/packages/metadata.ts'
import { listOlderVersions } from '../../../src/lab/packages/older-versions.ts'
import { readFolderRequirements } from '../../../src/lab/packages/service-requirements.ts'
import {
  satisfiesSpecifier,
  resolve,
  type Distribution,
  type Source,
  type PackageQuery,
} from '../../../src/lab/packages/resolve.ts'

const HERE: Distribution[] = [
  { name: 'fastapi', version: '0.168.0', requires: ['starlette>=0.40', 'orjson; extra == "all"'] },
  { name: 'redis', version: '8.1.0', requires: [] },
  { name: 'greenlet', version: '', requires: [] },
]

/** Returns an index with these packages, which records the requests. */
function indexOf(...packages: Distribution[]): Source<Distribution> & { asked: string[] } {
  const asked: string[] = []
  return {
    asked,
    async find(wanted: readonly PackageQuery[]) {
      asked.push(wanted.map(({ name, specifier }) => name + specifier).join(' '))
      return new Map(
        wanted.map(({ name, specifier }) => [
          name,
          packages.find((one) => one.name === name && satisfiesSpecifier(one.version, specifier)) ?? {
            reason: 'there is none',
          },
        ]),
      )
    },
  }
}

const resolved = (text: string, index: Source<Distribution>) =>
  resolve(
    readFolderRequirements({ 'requirements.txt': text }, ''),
    (name) => HERE.find((one) => one.name === name),
    index,
  )

describe('[P10] what a list of packages brings', () => {
  it('asks for nothing that the sandbox has', async () => {
    const index = indexOf()
    expect(await resolved('fastapi\nredis>=5\ngreenlet==2.0\nuvloop==0.19\nblack\n', index)).toMatchObject({
      packages: [],
      others: [],
      lacking: [],
    })
    expect(index.asked).toEqual([])
  })

  it('says which version runs', async () => {
    const { others } = await resolved('fastapi==0.95\nredis<9\n', indexOf())
    expect(others).toMatchObject([
      { requirement: { name: 'fastapi', specifier: '==0.95' }, version: '0.168.0', place: { line: 1 }, by: '' },
    ])
  })

  it('knows which libraries have changed since', async () => {
    const older = async (text: string) => listOlderVersions(await resolved(text, indexOf()))
    expect(await older('fastapi==0.95\nredis==4\n')).toEqual(['fastapi', 'pydantic'])
    expect(await older('fastapi<0.129\n')).toEqual(['fastapi'])
    expect(await older('fastapi==0.150.*\n')).toEqual([])
    expect(await older('fastapi>=1\n')).toEqual([])
  })

  it('asks for what packages need, level by level, each once', async () => {
    const index = indexOf(
      {
        name: 'celery',
        version: '5.3.6',
        requires: ['kombu<6', 'vine>=5', 'redis>=4; extra == "redis"', 'boto3; extra == "sqs"'],
      },
      { name: 'kombu', version: '5.5', requires: ['amqp', 'vine'] },
      { name: 'vine', version: '5.1', requires: [] },
      { name: 'amqp', version: '5.2', requires: ['vine'] },
    )
    const { packages, lacking } = await resolved('celery[redis]==5.3.6\n', index)
    expect(packages.map(({ name }) => name)).toEqual(['celery', 'kombu', 'vine', 'amqp'])
    expect(index.asked).toEqual(['celery==5.3.6,<5.7', 'kombu<6,<5.7 vine>=5', 'amqp'])
    expect(lacking).toEqual([])
  })

  it('takes no later version than runs here, unless it is asked for', async () => {
    const index = indexOf()
    await resolved('celery\n', index)
    await resolved('celery>=5.3\n', index)
    await resolved('celery==5.7.*\n', index)
    expect(index.asked).toEqual(['celery<5.7', 'celery>=5.3,<5.7', 'celery==5.7.*'])
  })

  it('takes the newest of what earlier versions of FastAPI were extended with', async () => {
    const index = indexOf({ name: 'fastapi-pagination', version: '0.15.2', requires: ['fastapi>=0.93'] })
    expect((await resolved('fastapi-pagination==0.12.14\n', index)).packages).toMatchObject([{ version: '0.15.2' }])
  })

  it('takes a version that all agree on', async () => {
    const index = indexOf(
      { name: 'a', version: '1', requires: ['b<2'] },
      { name: 'b', version: '3', requires: [] },
      { name: 'b', version: '1.5', requires: [] },
    )
    expect((await resolved('b\na\n', index)).packages.map(({ name, version }) => name + version)).toEqual([
      'b1.5',
      'a1',
    ])
  })

  it('names what cannot run, what does its work, and who asks for it', async () => {
    const { lacking, packages } = await resolved(
      'mysqlclient\nusers\nnosuch\n',
      indexOf({ name: 'users', version: '1', requires: ['lxml'] }),
    )
    expect(packages).toHaveLength(1)
    expect(lacking).toMatchObject([
      {
        requirement: { name: 'mysqlclient' },
        place: { line: 1 },
        by: '',
        instead: expect.stringContaining('SQLite') as string,
      },
      { requirement: { name: 'nosuch' }, place: { line: 3 }, reason: 'there is none', instead: '' },
      {
        requirement: { name: 'lxml' },
        place: { line: 2 },
        by: 'users',
        instead: expect.stringContaining('ElementTree') as string,
      },
    ])
  })

  it('reads what a package says of itself', () => {
    expect(
      readMetadata(
        'Metadata-Version: 2.1\r\nName: Some_Thing\r\nVersion: 1.0\r\nRequires-Dist: a>=1\r\nRequires-Dist: b;\r\n  extra == "x"\r\n\r\nRequires-Dist: of the readme\r\n',
      ),
    ).toEqual({ name: 'some-thing', version: '1.0', requires: ['a>=1', 'b;\n  extra == "x"'] })
  })
})
