import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { tempFolder } from '../../tools/temp.ts'

const GRADE_ONE = new URL('../../../src/publish/autograder/grade-one.ts', import.meta.url)
const MANIFEST = { lesson: '01-part/01-hello', randomRuns: 1, withheldSeeds: [] }

/** Stands in for `faultline`. As the grader, it never ends, and holds a connection open for as long as it lives. */
const program = (port: number): string => `import { connect } from 'node:net'
if (process.argv[2] === 'grade') connect(${port}, '127.0.0.1').write('at work')
else await (await import(${JSON.stringify(GRADE_ONE)})).gradeOne('.', ${JSON.stringify(MANIFEST)}, 'submission')
`

it('[CM4] killing an autograder ends the grader that it has started', async () => {
  const server = createServer().listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const cwd = tempFolder({ 'main.mjs': program((server.address() as AddressInfo).port), 'submission/main.py': '' })
  const autograder = spawn(process.execPath, [path.join(cwd, 'main.mjs')], {
    cwd,
    env: { ...process.env, TMPDIR: cwd },
  })
  const [grader] = (await once(server, 'connection')) as [Socket]
  onTestFinished(() => void grader.destroy())
  await once(grader, 'data')
  autograder.kill('SIGKILL')
  await expect.poll(() => grader.closed, { timeout: 10_000 }).toBe(true)
})
