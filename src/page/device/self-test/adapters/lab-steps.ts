import type { Files } from '../../../../contract/files.ts'
import type { Verdict } from '../../../../contract/grade.ts'
import type { Lesson } from '../../../../contract/lesson.ts'
import type { RunRequest } from '../../../../contract/run.ts'
import type { Run, RunSummary, SandboxRuntime } from '../../../../contract/runtime.ts'
import { computeFilesDigest } from '../../../../contract/link-encoding.ts'
import { buildRunRequest } from '../../../lab/stores/run/request.ts'
import type { StepResult } from '../stores/self-test.ts'
import { CHECKS, DATABASE, SAMPLE_URL, SERVICE } from './sample-labs.ts'
import { siteManifest } from './site-steps.ts'
import { failed, passed, skipped, type Step } from './step.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

export interface StepPorts extends Pick<LabPorts, 'readLab' | 'loadWorld' | 'newId'> {
  base: URL
  /** The site's first lesson that has checks; null if there is none. */
  firstLesson(): Promise<Lesson | null>
}

const SECOND = 1e9
const HELP = 'Close other tabs to free memory, and reload the page. If it fails again, send in the report below.'

/**
 * Runs the same labs in one place. `after`: the step that starts the place. `hashes`: the log hashes of the place that
 * ran each lab first, which the next must match (L1).
 */
export function labSteps(
  after: string,
  runtime: SandboxRuntime,
  ports: StepPorts,
  hashes: Map<string, string>,
): Step[] {
  const step = (lab: string, title: string, run: () => Promise<[string, string] | StepResult>): Step => ({
    id: `${after}-${lab}`,
    title,
    needs: after,
    limit: 300,
    help: HELP,
    async run() {
      const result = await run()
      if (!Array.isArray(result)) return result
      const [detail, hash] = [result[0], result[1].slice(0, 12)]
      const first = hashes.get(lab)
      if (first === undefined) hashes.set(lab, hash)
      else if (first !== hash)
        return failed(
          `${detail} But the run differs: the hash of its event log is ${hash}, and the built-in sandbox’s was ${first}.`,
          'Runs will not replay exactly here. Run labs in the page, and send in the report below.',
        )
      return passed(
        `${detail} The hash of the run’s event log is ${hash}${first === undefined ? '' : ', as in the built-in sandbox'}.`,
      )
    },
  })
  const requestFor = async (files: Files, seed = 1): Promise<RunRequest> => {
    const { lab, problems } = await ports.readLab(files)
    if (!lab) throw new Error(problems.map(({ file, line, message }) => `${file}:${line}: ${message}`).join(' '))
    return buildRunRequest(ports.newId(), files, lab, seed)
  }
  const check = async (files: Files, checks: Files, seed = 1, lessonId = ''): Promise<Verdict> =>
    runtime.check(
      { run: await requestFor(files, seed), checks, seeds: [seed] },
      { result() {}, log() {} },
      await ports.loadWorld(lessonId),
    )
  return [
    step('service', 'Run a service', async () => [
      'FastAPI responded with 200.',
      await serve(runtime, await requestFor(SERVICE)),
    ]),
    step('check', 'Run a check', async () => ['pytest passed.', hashOf(await check(SERVICE, CHECKS))]),
    step('database', 'Run PostgreSQL', async () => {
      const { optional } = await siteManifest(ports.base)
      if (optional.some(({ path, leftOut }) => path.includes('/postgres/') && leftOut !== undefined))
        return skipped('This site was built without PostgreSQL, which none of its lessons needs.')
      return ['A service wrote a row and read it back.', hashOf(await check(DATABASE, CHECKS))]
    }),
    step('lesson', 'Check a lesson', async () => {
      const lesson = await ports.firstLesson()
      if (lesson === null) return skipped('This site has no lesson with checks.')
      const { title, start, solution, hidesSolution } = lesson
      const files = hidesSolution ? start : { ...start, ...solution }
      const verdict = await check(files, lesson.checks, lesson.seeds[0], lesson.id)
      const what = hidesSolution ? 'ran on the starter' : 'passed on the solution'
      return [`The checks of “${title}” ${what}.`, hashOf(verdict, hidesSolution)]
    }),
  ]
}

/** Returns one hash for the logs of all checks. Throws unless they passed, or `mayFail` and they ran. */
function hashOf({ error, results }: Verdict, mayFail = false): string {
  if (error !== '' || results.length === 0) throw new Error(error || 'pytest found no checks.')
  const bad = results.find(({ outcome }) => outcome === 'error' || (outcome === 'failed' && !mayFail))
  if (bad) throw new Error(`${bad.title}: ${bad.message}`)
  return computeFilesDigest(Object.fromEntries(results.map(({ id, seed, hash }) => [`${id} ${seed}`, hash])))
}

/** Sends the sample service a request, and returns the log's hash. The run is paced, so the engine's timers must work. */
async function serve(runtime: SandboxRuntime, request: RunRequest): Promise<string> {
  const get = { id: 'self-test', method: 'GET', url: SAMPLE_URL, headers: [], body: '' }
  let run: Run | undefined
  let status: number | undefined
  const { hash, detail, reason } = await new Promise<RunSummary>((resolve, reject) => {
    runtime
      .start(
        {
          ...request,
          commands: [{ t: 2 * SECOND, step: 0, command: { type: 'http', request: get } }],
          limits: { ...request.limits, virtualTime: 3 * SECOND },
          forwardOnly: true,
        },
        {
          events(events) {
            for (const event of events) {
              if (event.kind === 'http.response') status = event.status
              if (event.kind === 'http.response' || event.kind === 'http.failed') run?.pace({ mode: 'finish' })
            }
          },
          clock() {},
          ended: resolve,
        },
      )
      .then((started) => (run = started).pace({ mode: 'paced', speed: 4 }), reject)
  })
  if (status === 200) return hash
  throw new Error(
    status ? `The service responded with ${status}.` : `The service did not respond (${detail || reason}).`,
  )
}
