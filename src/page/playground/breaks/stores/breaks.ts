import { createStore } from 'zustand/vanilla'
import { generateProjectCheck, type ProjectCheck } from '../../../../checks/generate/project-check.ts'
import { explain, tryBugCheck, type RunCheck } from '../../../../checks/generate/try-check.ts'
import { MAX_FAILURE_LENGTH } from '../../../../contract/link.ts'
import type { Finding, Scenario, SwarmNews, SwarmTask } from '../../../../contract/swarm.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { ChecksInputs } from '../../../lab/stores/checks.ts'
import { getFileText, type Files, type RunRequest, type SourceProblem } from '../../../shared/stores/contract.ts'
import { toUnreachableFailure, type Failure } from '../../../lab/stores/run/failures.ts'
import { readValidLab, buildGradedRun, buildRunRequest } from '../../../lab/stores/run/request.ts'
import type { RunControl } from '../../../lab/stores/run/index.ts'
import type { UiStore } from '../../../lab/stores/ui.ts'
import type { WorkspaceStore } from '../../../lab/stores/workspace.ts'
import { followSentRequests } from './sent-requests.ts'
import { SWARM_FILE } from './set-up.ts'
import { showRecording } from './show-recording.ts'
import { isNoBug, isEditedSince } from './state.ts'
import type { BreaksState, BreaksStore, ProjectFailure, BreaksPorts } from './state.ts'

/** One press searches for this many runs, or for a minute if that comes first. */
const BUDGET = { runs: 50, ms: 60_000 }
const DAMAGED_LINK: Failure = {
  title: 'The link to the finding is damaged',
  detail: 'It may have been cut off.',
  help: 'Run `faultline open` with `--finding` again, and copy the whole address.',
}
const TRIED_FILE = 'checks/test_new.py'
const NOTHING_YET = { searched: null, plan: null, runs: 0, faults: [], found: [] }

interface Project extends Pick<ChecksInputs, 'lesson' | 'files' | 'checks'> {
  workspace: WorkspaceStore
  run: RunControl
  ui: UiStore
  /** Aborted when the project is closed. */
  closed: AbortSignal
}

/** A mistake in a file, which the learner has to correct first. */
class Blocked extends Error {
  readonly failure: Failure
  constructor(problems: readonly SourceProblem[]) {
    super(problems[0]?.message)
    this.failure = {
      title: `Fix ${problems[0]?.file ?? 'compose.yaml'} first`,
      detail: problems.map(({ file, line, message }) => `${file}:${line}: ${message}.`).join(' '),
      help: problems[0]?.help ?? '',
    }
  }
}

export function createBreaks(
  project: Project,
  ports: Pick<BreaksPorts, 'runtime' | 'readLab' | 'swarmFile' | 'loadWorld' | 'newId'>,
): BreaksStore {
  const { workspace, run, ui, closed } = project
  /** Cancels the search or the retry that is under way. */
  let working = new AbortController()
  let nextSeed = 1
  const sent = followSentRequests(run.store)

  /** The present files with their lab, and what their swarm.yaml says. `text` replaces that file. */
  async function present(
    text?: string,
    files = project.files(),
  ): Promise<{ on: RunRequest; scenario: Scenario | null }> {
    const { lab, problems } = await readValidLab(files, ports)
    if (lab === null) throw new Blocked(problems)
    const written = text ?? getFileText(files, SWARM_FILE)
    const read = written === undefined ? undefined : (await ports.swarmFile?.())?.readSwarmFile(written, { files, lab })
    if (read?.scenario === null) throw new Blocked(read.problems)
    return { on: buildRunRequest(ports.newId(), files, read?.lab ?? lab, 1), scenario: read?.scenario ?? null }
  }
  const swarmText = (): string => getFileText(workspace.getState().files, SWARM_FILE) ?? ''

  /** Runs a generated check as Check would, beside the learner's own run. */
  const runnerFor =
    (on: RunRequest, seeds = project.lesson.seeds): RunCheck =>
    async (text, listener) => {
      const request = {
        run: buildGradedRun(ports.newId(), on.files, on.lab, project.lesson),
        checks: { [TRIED_FILE]: text },
        seeds,
      }
      const world = await ports.loadWorld(project.lesson.id)
      const verdict = await ports.runtime.check(request, { ...listener, signal: closed }, world)
      closed.throwIfAborted()
      return verdict
    }

  async function generateCheck(): Promise<ProjectCheck> {
    const { on } = await present()
    const { seeds } = project.lesson
    // A further seed shows which values are random.
    const more = [...seeds, Math.max(...seeds) + 1]
    const runOn =
      (files: Files): RunCheck =>
      async (text, listener) =>
        runnerFor((await present(undefined, files)).on, more)(text, listener)
    return generateProjectCheck({ files: on.files, lab: on.lab, stretches: sent.stretches(), runOn })
  }

  function addCheckFile(name: string, text: string): void {
    const { files, applyEdits } = workspace.getState()
    const path = findFreePath(files, name)
    applyEdits({ [path]: text }, path)
    ui.getState().showSheet('code')
  }

  return createStore<BreaksState>()((set, get) => {
    const foundBy = (cause: string) => get().found.find(({ finding }) => finding.cause === cause)
    const change = (cause: string, part: Partial<ProjectFailure>) =>
      set({ found: get().found.map((one) => (one.finding.cause === cause ? { ...one, ...part } : one)) })
    const record = (finding: Finding, on: RunRequest, isShortest: boolean) => {
      const seen = { finding, run: on, buggy: on, isShortest, retried: null }
      if (foundBy(finding.cause)) return change(finding.cause, seen)
      const added: ProjectFailure = { ...seen, count: 1, saving: null }
      set({ found: [...get().found, added].sort((a, b) => rankOf(a.finding) - rankOf(b.finding)) })
    }

    /** Does one piece of work at a time. `swarm` passes on news only until the work is stopped. */
    async function exclusively(
      begin: () => void,
      work: (
        swarm: (on: RunRequest, task: SwarmTask, hear: (news: SwarmNews) => void) => Promise<void>,
      ) => Promise<void>,
    ): Promise<void> {
      get().stop()
      working = new AbortController()
      const signal = AbortSignal.any([working.signal, closed])
      set({ failure: null })
      begin()
      try {
        await work(async (on, task, hear) => {
          if (ports.runtime.swarm === undefined) throw new Error('The lab cannot search for failures on this page.')
          const world = await ports.loadWorld(project.lesson.id)
          const listener = { signal, news: (news: SwarmNews) => void (signal.aborted || hear(news)) }
          if (!signal.aborted) await ports.runtime.swarm({ run: on, task }, listener, world)
        })
        if (!signal.aborted && get().status === 'searching') set({ status: 'done' })
      } catch (error) {
        if (signal.aborted) return
        get().stop()
        set({ failure: failureOf(error) })
      }
    }

    function hearSearch(news: SwarmNews, on: RunRequest): void {
      if (news.kind === 'phase') set({ phase: news.phase })
      else if (news.kind === 'planned') set({ searched: on, plan: get().plan ?? news.plan })
      else if (news.kind === 'ran') {
        nextSeed = news.seed + 1
        set({ runs: get().runs + 1, faults: [...get().faults, ...news.faults] })
        const before = news.cause === null ? undefined : foundBy(news.cause)
        if (before) change(before.finding.cause, { count: before.count + 1 })
      } else if (news.kind === 'found') {
        const isFirst = news.isShortest && !get().found.some(({ isShortest }) => isShortest)
        record(news.finding, on, news.isShortest)
        // A learner who has gone on editing keeps the run with their edits.
        if (isFirst && !isEditedSince(on, project.files())) void get().open(news.finding.cause)
      }
    }

    const searchTask = (scenario: Scenario | null): SwarmTask => ({
      kind: 'search',
      scenario,
      sent: sent.requests(),
      checks: { ...project.checks() },
      firstSeed: get().runs === 0 ? 1 : nextSeed,
      known: get().found.map(({ finding }) => finding.cause),
      ...BUDGET,
    })

    return {
      status: 'idle',
      phase: 'starting',
      failure: null,
      writing: null,
      budget: BUDGET.runs,
      ...NOTHING_YET,

      search: () =>
        exclusively(
          () => set({ ...NOTHING_YET, status: 'searching', phase: 'starting', budget: BUDGET.runs }),
          async (swarm) => {
            const { on, scenario } = await present()
            await swarm(on, searchTask(scenario), (news) => hearSearch(news, on))
          },
        ),

      async searchLonger() {
        const { searched: on, plan, runs } = get()
        if (on === null || plan === null) return
        await exclusively(
          () => set({ status: 'searching', phase: 'starting', budget: runs + BUDGET.runs }),
          (swarm) => swarm(on, searchTask(plan.scenario), (news) => hearSearch(news, on)),
        )
      },

      stop() {
        working.abort()
        const { status, plan, found } = get()
        set({ found: found.map((one) => (one.retried === 'trying' ? { ...one, retried: null } : one)) })
        if (status === 'searching') set({ status: plan === null ? 'idle' : 'stopped' })
      },

      async open(cause) {
        const found = foundBy(cause)
        if (found === undefined) return
        const { recording, title, story } = found.finding
        const event = await showRecording(recording, found.run, run, ui)
        const isGone = found.retried === 'gone' || found.retried === 'changed'
        const failure = { title: shortened(title), story: shortened(story) }
        ui.setState({ found: event && !isGone ? { event, until: recording.until, failure } : undefined })
      },

      async debug(cause) {
        await get().open(cause)
        const { found, debug } = ui.getState()
        const target = foundBy(cause)?.finding.debug
        if (found) debug(target?.seq ?? found.event.seq, target?.at)
      },

      async debugLinked(link) {
        const saved = (await import('../../../../contract/finding-link.ts')).readFindingLink(link)
        if (saved === null) return set({ failure: DAMAGED_LINK })
        try {
          const { on } = await present(JSON.stringify({ before: saved.before }))
          record(saved.finding, on, true)
          set({ status: 'done' })
          await get().debug(saved.finding.cause)
        } catch (error) {
          set({ failure: failureOf(error) })
        }
      },

      async tryCheck(cause) {
        const found = foundBy(cause)
        if (found?.finding.check === undefined || found.saving === 'trying') return false
        change(cause, { saving: 'trying' })
        const fixed = found.retried === 'gone' ? runnerFor(found.run) : undefined
        const problem = await tryBugCheck(found.finding.check, runnerFor(found.buggy), fixed).catch(describeTrialError)
        change(cause, {
          saving: problem === null ? null : { isAdded: false, report: `No check was added. ${problem}` },
        })
        return problem === null
      },

      async saveCheck(cause) {
        const found = foundBy(cause)
        if (found?.finding.check === undefined || !(await get().tryCheck(cause))) return
        addCheckFile(found.finding.check.name, found.finding.check.text)
        const passes = found.retried === 'gone' ? ', and passes on your fix' : ''
        change(cause, {
          saving: { isAdded: true, report: `Added the check. It fails on the code with this bug${passes}.` },
        })
      },

      async retry(cause) {
        const { plan } = get()
        const finding = foundBy(cause)?.finding
        if (finding === undefined) return
        // A link brings a finding without the requests of its search.
        if (plan === null) return get().search()
        await exclusively(
          () => change(cause, { retried: 'trying' }),
          async (swarm) => {
            const { on } = await present()
            await swarm(on, { kind: 'retry', scenario: plan.scenario, finding }, (news) => {
              if (news.kind === 'failed-again') record(news.finding, on, true)
              else if (news.kind !== 'passed') return
              if (news.kind === 'failed-again' && news.finding.cause === cause) change(cause, { retried: 'still' })
              else {
                const { recording } = news.kind === 'passed' ? news : news.finding
                const retried = news.kind === 'passed' ? 'gone' : 'changed'
                change(cause, { retried, run: on, finding: { ...finding, recording } })
              }
              void get().open(cause)
            })
          },
        )
      },

      setUp: async () => (await ports.swarmFile!()).parseSwarmSetUp(swarmText()),

      async saveSetUp(setUp) {
        const text = (await ports.swarmFile!()).writeSwarmSetUp(swarmText(), setUp)
        if (text !== null) await present(text)
        workspace.getState().applyEdits({ [SWARM_FILE]: text })
      },

      async newCheck() {
        if (get().writing === 'trying') return ''
        set({ writing: 'trying' })
        const { text, report } = await generateCheck().catch((error: unknown) => ({
          text: null,
          report: `No check was added. ${describeTrialError(error)}`,
        }))
        if (text !== null) addCheckFile('project', text)
        set({ writing: { isAdded: text !== null, report } })
        return report
      },
    }
  })
}

/** What fails without any fault comes first, and status 500 during an outage, which is no bug, last. */
const rankOf = (finding: Finding): number => (finding.drawn.length === 0 ? 0 : isNoBug(finding) ? 2 : 1)

const shortened = (text: string): string =>
  text.length > MAX_FAILURE_LENGTH ? `${text.slice(0, MAX_FAILURE_LENGTH - 1)}…` : text

/** A path in checks/ that is still free. */
function findFreePath(files: Readonly<Files>, name: string): string {
  for (let n = 1; ; n++) {
    const path = `checks/test_${name}${n === 1 ? '' : `_${n}`}.py`
    if (files[path] === undefined) return path
  }
}

const describeTrialError = (error: unknown): string =>
  error instanceof Blocked
    ? `${error.failure.title}. ${error.failure.detail}`
    : explain('The check could not be tried', { message: getErrorMessage(error) })

function failureOf(error: unknown): Failure {
  if (error instanceof Blocked) return error.failure
  return (
    toUnreachableFailure(error) ?? {
      title: 'The search could not continue',
      detail: `Reason: ${getErrorMessage(error).replace(/\.$/, '')}.`,
      help: 'Press Run to see whether your services start, then search again.',
    }
  )
}
