import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { buildPageForAnyCourse } from '../../tools/build.ts'
import { makePackage } from '../../tools/package/make.ts'
import { SchoolProcess } from '../../tools/school/process.ts'
import type { Bench } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'
import { processorMsOfAll } from '../kit/processor.ts'
import { byTurns } from '../kit/rounds.ts'
import { processorOfEnded } from '../limits/command.ts'

export const bench: Bench<{ local: boolean }> = {
  name: 'rebuild',
  measures:
    "the processor time of the installed package's `faultline build` for an unchanged new course; `edited_s` after " +
    'an edit of its lesson, and `serve_s` of `faultline serve` until it is ready again',
  against: 'nothing',
  unit: 's',
  better: 'less',
  budget: null,
  rounds: 5,
  full: { local: false },
  short: { local: true },
  browser: false,
  async measure(plan) {
    using temp = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'faultline-rebuild-'))
    // The real package's archives, at levels that take seconds instead of minutes.
    const compression = { zstd: 1, ...(!plan.local && { xz: 0 }) }
    const installed = path.join(temp.path, 'node_modules', 'faultline')
    await makePackage(installed, { page: await buildPageForAnyCourse(), compression })
    const env = { XDG_CACHE_HOME: path.join(temp.path, 'cache') }
    const start = (line: string): SchoolProcess =>
      new SchoolProcess(path.join(installed, 'bin', 'faultline.mjs'), line.split(' '), temp.path, env)

    async function run(line: string): Promise<number> {
      const before = processorOfEnded()
      const command = start(line)
      if ((await command.ended) !== 0) throw new Error(`faultline ${line} has failed:\n${command.output}`)
      return processorOfEnded() - before
    }
    const build = (): Promise<number> => run(plan.local ? 'build course --local' : 'build course')
    async function serve(): Promise<number> {
      const school = start('serve course --data data --port 0')
      try {
        await school.origin()
        return processorMsOfAll(school.id) / 1000
      } finally {
        await school.stop()
      }
    }
    async function repeat(measure: () => Promise<number>): Promise<number> {
      return rounded(median((await byTurns(plan, measure, undefined)).ours))
    }

    await run('new course course REST')
    await build()
    const unchanged = await byTurns(plan, build, undefined)
    await serve()
    const served = await repeat(serve)
    const [lesson] = fs.globSync('course/lessons/*/*/lesson.md', { cwd: temp.path })
    const edited = await repeat(() => {
      fs.appendFileSync(path.join(temp.path, lesson!), '\nOne more sentence.\n')
      return build()
    })
    return { ...unchanged, extra: { edited_s: edited, serve_s: served } }
  },
}
