import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'

const moduleAt = (name: string): string => JSON.stringify(new URL(`../../src/node/${name}`, import.meta.url))

/** Starts a command as the launchers do, and waits for its first output. */
async function launch(command: string) {
  const script = `import { run } from ${moduleAt('bootstrap/run.mjs')}
    process.exitCode = await run(process.execPath, ['--input-type=module', '-e', process.argv[1]])`
  const launcher = spawn(process.execPath, ['--input-type=module', '-e', script, command])
  const pid = Number(String(await once(launcher.stdout, 'data')))
  // The command has the launcher's output, which therefore closes only when both have ended.
  const closed = once(launcher, 'close')
  onTestFinished(() => void (launcher.stdout.closed || process.kill(pid, 'SIGKILL')))
  return { launcher, closed }
}

const READY = 'console.log(String(process.pid))'

it('[CM4] killing the launcher ends a command that heeds nothing', async () => {
  const { launcher, closed } = await launch(
    `process.on('SIGTERM', () => {}); ${READY}; Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)`,
  )
  launcher.kill('SIGKILL')
  expect(await closed).toEqual([null, 'SIGKILL'])
})

it.skipIf(process.platform === 'win32')('[CM4] a closed terminal lets a server shut down in order', async () => {
  const { launcher, closed } = await launch(`import { untilInterrupted } from ${moduleAt('interrupt.ts')}
    const serving = setInterval(() => {}, 1000)
    const interrupted = untilInterrupted()
    ${READY}
    await interrupted
    process.emit('SIGHUP', 'SIGHUP')
    clearInterval(serving)`)
  launcher.kill('SIGHUP')
  expect(await closed).toEqual([0, null])
})
