import { createStore, type StoreApi } from 'zustand/vanilla'
import type { TimedCommand } from '../../../contract/commands.ts'
import { applyEdits, computeFileEdits, type Files } from '../../../contract/files.ts'
import { gradedFiles } from '../../../contract/learner-files.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { onChange } from '../../lab/stores/follow-runs.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'
import type { WorkspaceStore } from '../../lab/stores/workspace.ts'
import type { TestRun } from '../../practice/defence/stores/lab.ts'
import { keepOpenIncident, readOpenIncident } from './kept-incident.ts'
import type { IncidentLab } from './lab.ts'
import { addPostMortem } from './log.ts'
import { draftPostMortem, ownTests } from './post-mortem.ts'
import { toOutcome, type OpenIncident, type PostMortem } from './schemas.ts'

/** Stands for the release where a deployment is named by its index. */
export const RELEASE = -1

/** One version of the project with the incident's customers, as a run that the lab can repeat. */
export interface Playback {
  files: Files
  commands: TimedCommand[]
  until: number
}

export interface ResponseState {
  open: OpenIncident
  /** The deployment whose shift the panels show. */
  shown: number
  /** The work that the learner is waiting for. */
  busy: 'deploying' | 'rolling-back' | 'replaying' | 'closing' | null
  /** Edited files that differ from the last deployment's. */
  undeployed: readonly string[]
  /** Something that the learner has to know now; '' if there is nothing. */
  notice: string
  /** Another tab has the incident, or has closed it. */
  isElsewhere: boolean
  /** Set once the incident is closed. */
  postMortem: PostMortem | null

  deploy(): Promise<void>
  rollBack(): Promise<void>
  show(deployment: number): Promise<void>
  accuse(change: number): void
  writeTests(source: string): void
  /** Runs the tests on the release, and on the last deployment if there is one. */
  runTests(): Promise<{ release: TestRun; deployed: TestRun | undefined }>
  takeHint(): void
  close(): Promise<void>
  dismiss(): void
}
export type ResponseStore = StoreApi<ResponseState>

interface Inputs {
  lab: IncidentLab
  open: OpenIncident
  workspace: WorkspaceStore
  /** Plays a shift in the panels. */
  replay(playback: Playback): Promise<void>
  /** Returns the path of a link that replays it; '' if it does not fit in one. */
  linkTo(playback: Playback): Promise<string>
}

const NOT_STORED = 'The browser cannot store this incident, so you may lose it if this tab closes.'
const NOT_CLOSED =
  'The browser’s storage for this site is full or blocked, so the post-mortem cannot be stored and the incident is still open. Make room, and then close it.'
const NO_REPLAY = 'The browser had no room for the replay, so the post-mortem does not link to it.'
const ENDED_ELSEWHERE = 'This incident was ended in another tab.'

/** [IP2] What the learner does about an incident. Every deployment meets the same customers, and the same trigger. */
export function createResponse(
  { lab, open: first, workspace, replay, linkTo }: Inputs,
  { activity, now }: Pick<LabPorts, 'activity' | 'now'>,
): { store: ResponseStore; dispose(): void } {
  const { incident } = first
  const release = lab.apply(incident.changes)
  const ofRelease: Playback = { files: release, commands: first.commands, until: first.release.times.ended }
  const playbacks = new Map([[RELEASE, ofRelease]])
  let isDisposed = false

  const get = (): ResponseState => store.getState()
  const filesOf = (index: number): Files => applyEdits(release, get().open.deployments[index]?.edits ?? {})
  const deployedFiles = (): Files => filesOf(get().open.deployments.length - 1)
  const canAct = (): boolean => !get().isElsewhere && get().postMortem === null

  /** Another tab may have closed this incident, and begun the next. */
  function isStillOpen(): boolean {
    if (readOpenIncident(activity)?.id === first.id) return true
    store.setState({ isElsewhere: true, notice: ENDED_ELSEWHERE })
    return false
  }

  function keep(change: Partial<OpenIncident>): void {
    if (isDisposed || !canAct() || !isStillOpen()) return
    const open = { ...get().open, ...change }
    store.setState({ open, ...(!keepOpenIncident(activity, open) && { notice: NOT_STORED }) })
    compareFiles()
  }

  /** The editor's files, without the edits that a deployment cannot carry. */
  function deployableFiles(): Files {
    const edits = Object.entries(computeFileEdits(release, workspace.getState().files))
    const python = edits.filter(([path]) => path.endsWith('.py'))
    return gradedFiles(lab.lesson, applyEdits(release, Object.fromEntries(python))).files
  }

  function compareFiles(): void {
    const { files, isEdited } = workspace.getState()
    // After a rollback, the editor still has the release. That is no repair that waits for its deployment.
    const isWaiting = isEdited() || get().open.deployments.at(-1)?.isRollback === false
    const undeployed = isWaiting ? Object.keys(computeFileEdits(deployedFiles(), files)) : []
    if (undeployed.join() !== get().undeployed.join()) store.setState({ undeployed })
  }

  async function whileBusy(busy: ResponseState['busy'], work: () => Promise<void>): Promise<void> {
    if (get().busy !== null) return
    store.setState({ busy, notice: '' })
    try {
      await work()
    } catch (error) {
      store.setState({ notice: `The lab could not finish that, so please try again. ${getErrorMessage(error)}` })
    } finally {
      store.setState({ busy: null })
    }
  }

  async function play(files: Files) {
    const shift = await lab.play(incident, files)
    return { outcome: toOutcome(shift), playback: { files, commands: shift.commands, until: shift.times.ended } }
  }

  async function show(index: number): Promise<void> {
    if (!playbacks.has(index)) playbacks.set(index, (await play(filesOf(index))).playback)
    if (isDisposed) return
    store.setState({ shown: index })
    await replay(playbacks.get(index)!)
  }

  async function deploy(files: Files, isRollback: boolean): Promise<void> {
    const { outcome, playback } = await play(files)
    const { deployments } = get().open
    keep({ deployments: [...deployments, { at: now(), edits: computeFileEdits(release, files), isRollback, outcome }] })
    if (get().open.deployments === deployments) return
    playbacks.set(deployments.length, playback)
    // The cause is still to be found after a rollback, so the panels keep the evidence.
    if (!isRollback) await show(deployments.length)
  }

  async function deployEdits(): Promise<void> {
    const files = deployableFiles()
    const refused = Object.keys(computeFileEdits(files, workspace.getState().files))
    if (refused.length > 0)
      store.setState({ notice: `Not deployed: ${refused.join(', ')}. You can deploy only your own services’ Python.` })
    if (Object.keys(computeFileEdits(deployedFiles(), files)).length > 0) await deploy(files, false)
  }

  async function close(): Promise<void> {
    const { open } = get()
    const { deployments, accused, hints } = open
    const work = { deployments: deployments.map((_, i) => filesOf(i)), accused, tests: ownTests(open), hints }
    const [marks, link] = [await lab.mark(incident, work), await linkTo(ofRelease)]
    if (isDisposed || !canAct() || !isStillOpen()) return
    const whole = draftPostMortem(lab, open, { marks, ended: now(), replay: link })
    // [IP9] Until a post-mortem is stored, the open incident is the only copy of the learner's work.
    const postMortem = [whole, { ...whole, replay: '' }].find((one) => addPostMortem(activity, one))
    if (postMortem === undefined) return store.setState({ notice: NOT_CLOSED })
    keepOpenIncident(activity, null)
    store.setState({ postMortem, notice: postMortem === whole ? '' : NO_REPLAY })
  }

  const act = async (busy: ResponseState['busy'], work: () => Promise<void>): Promise<void> =>
    canAct() ? whileBusy(busy, work) : undefined
  /** What is being marked stays as it is. */
  const answer = (change: Partial<OpenIncident>): void => void (get().busy !== 'closing' && keep(change))

  const store: ResponseStore = createStore<ResponseState>()((set) => ({
    open: first,
    shown: RELEASE,
    busy: null,
    undeployed: [],
    notice: '',
    isElsewhere: workspace.getState().hold === 'reading',
    postMortem: null,
    deploy: async () => (get().undeployed.length > 0 ? act('deploying', deployEdits) : undefined),
    rollBack: () => act('rolling-back', () => deploy(lab.run.files, true)),
    show: (index) => whileBusy('replaying', () => show(index)),
    accuse: (accused) => answer({ accused }),
    writeTests: (tests) => answer({ tests }),
    async runTests() {
      const { tests, deployments } = get().open
      return {
        release: await lab.runTests(tests, release),
        deployed: deployments.length > 0 ? await lab.runTests(tests, deployedFiles()) : undefined,
      }
    },
    takeHint: () => answer({ hints: Math.min(get().open.hints + 1, incident.hints.length) }),
    close: () => act('closing', close),
    dismiss: () => set({ notice: '' }),
  }))

  /** The tab that edits the files has the incident. When it is this one's turn, it goes on from what is stored. */
  function followOwner(isElsewhere: boolean): void {
    if (get().postMortem !== null) return
    if (isElsewhere || !isStillOpen()) return store.setState({ isElsewhere: true })
    store.setState({ isElsewhere: false, open: readOpenIncident(activity)! })
    compareFiles()
  }

  const stops = [
    onChange(workspace, ({ files }) => files, compareFiles),
    onChange(workspace, ({ hold }) => hold === 'reading', followOwner),
  ]
  compareFiles()
  return {
    store,
    dispose() {
      isDisposed = true
      for (const stop of stops) stop()
    },
  }
}
