import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Files } from '../../../src/contract/files.ts'
import { examineProject } from '../../../src/lab/doctor/examine.ts'
import { stripStringsAndComments } from '../../../src/lab/python-source.ts'
import { resolveServices, type Site } from '../../../src/lab/packages/site.ts'

const SITE: Site = { here: [], packages: [], get: () => Promise.reject(new Error('nothing is fetched')) }
const examined = (files: Files) => examineProject(files, (lab) => resolveServices(files, lab, SITE, 'project'))

const WEB = 'services:\n  web:\n    build: ./web\n    command: python main.py\n'

describe('examining a project', () => {
  it('finds nothing in one that runs as in Docker', async () => {
    expect((await examined({ 'compose.yaml': WEB, 'web/main.py': 'print(1)\n' })).findings).toEqual([])
    expect((await examined({ 'main.py': 'print(1)\n' })).findings).toEqual([])
  })

  it('goes on to the packages and the code when the Compose file is refused', async () => {
    const { findings, runnable, refused } = await examined({
      'compose.yaml': `${WEB}    depends_on: [db]\n    logging: {driver: local}\n  db:\n    image: mysql:8\n`,
      'web/requirements.txt': 'mysqlclient\nconfluent-kafka\n',
      'web/main.py': 'import os, MySQLdb.cursors\n\nos.system("ls")\n',
    })
    expect(findings.map(({ kind, file, line }) => [kind, file, line])).toEqual([
      ['blocker', 'compose.yaml', 8],
      ['blocker', 'web/requirements.txt', 1],
      ['difference', 'web/requirements.txt', 2],
      ['difference', 'compose.yaml', undefined],
      ['difference', 'web/main.py', 3],
    ])
    expect(findings[1]).toMatchObject({
      message: expect.stringContaining('web/main.py:1 imports it'),
      wayOut: expect.stringContaining('PostgreSQL'),
    })
    expect([refused, runnable!.services]).toMatchObject([['db'], [{ name: 'web', dependsOn: [] }]])
  })

  it('[P15] says that cryptography is a stand-in, and blocks code that needs what it lacks', async () => {
    const using = async (code: string) =>
      (await examined({ 'compose.yaml': WEB, 'web/requirements.txt': '\ncryptography\n', 'web/main.py': code }))
        .findings
    expect(await using('from cryptography.fernet import Fernet\n')).toMatchObject([
      { kind: 'difference', file: 'web/requirements.txt', line: 2, message: expect.stringContaining('is a stand-in') },
    ])
    expect(await using('from cryptography import x509\nx509.CertificateBuilder()\n')).toMatchObject([
      { kind: 'blocker', file: 'web/main.py', line: 2, message: expect.stringContaining('lacks CertificateBuilder') },
    ])
  })

  it('ignores strings, comments, tests and files that no service has', async () => {
    const call = 'import subprocess, confluent_kafka\nsubprocess.run(["ls"])\n'
    const { findings } = await examined({
      'compose.yaml': WEB,
      'web/requirements.txt': 'confluent-kafka\n',
      'web/main.py': `"""Do not write:\n${call}"""\n# os.system("ls")\nhint = 'os.fork()'\n`,
      'web/tests/test_main.py': call,
      'release.py': call,
    })
    expect(findings).toMatchObject([{ kind: 'difference', file: 'web/requirements.txt' }])
  })

  it('names a finding once for services that share their files', async () => {
    const { findings } = await examined({
      'compose.yaml': `${WEB}  worker:\n    build: ./web\n    command: python main.py\n`,
      'web/requirements.txt': 'confluent-kafka\n',
      'web/main.py': 'from confluent_kafka import Producer\n',
    })
    expect(findings).toMatchObject([{ kind: 'blocker' }])
  })

  it('keeps the number of every line of any source', async () => {
    const source = fc.string({ unit: fc.constantFrom('"', "'", '"""', "'''", '#', '\\', '\n', '\r\n', 'x', ' ') })
    await fc.assert(
      fc.property(source, (text) => stripStringsAndComments(text).split('\n').length === text.split('\n').length),
      { seed: 1, numRuns: 500 },
    )
  })
})
