import { LinkError } from '../../../contract/link-encoding.ts'
import { createChecks } from '../../lab/stores/checks.ts'
import { followRuns } from '../../lab/stores/follow-runs.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'
import { createRun } from '../../lab/stores/run/index.ts'
import type { Replay } from '../../lab/stores/run/request.ts'
import { loadDraft, openWork } from '../../lab/stores/saving/autosave.ts'
import { createUi } from '../../lab/stores/ui.ts'
import { createLessonStores } from '../../lesson/stores/create-stores.ts'
import type { LessonPorts } from '../../lesson/stores/ports.ts'
import type { Lesson, SandboxRuntime } from '../../shared/stores/contract.ts'
import type { SettingsStore } from '../../shared/stores/settings.ts'
import { buildSharePath, toRunLink, writeSharePath } from '../../workbench/share/stores/share-link.ts'
import { createConcealer, revealTrigger } from './conceal-trigger.ts'
import { getIncidentDraftId } from './kept-incident.ts'
import type { IncidentLab } from './lab.ts'
import { createResponse, RELEASE, type Playback, type ResponseStore } from './response.ts'
import type { OpenIncident } from './schemas.ts'

export interface IncidentStores extends LessonStores {
  lab: IncidentLab
  response: ResponseStore
}

/** The milestone as the lab's page is to see it: the release, with neither checks nor a solution. */
function lessonOfIncident({ lesson, apply }: IncidentLab, { incident }: OpenIncident): Lesson {
  const { milestone: _milestone, steps: _steps, predictions: _predictions, ...kept } = lesson
  return {
    ...kept,
    id: 'incident',
    title: 'On call',
    start: apply(incident.changes),
    open: [...new Set(incident.changes.map(({ file }) => file))].sort(),
    layout: 'watch',
    prose: [],
    checks: {},
    solution: {},
    hidesSolution: true,
  }
}

/** [IP1] Opens an incident in the usual lab. Its files are a copy, with a draft of their own. */
export async function openIncidentLab(
  lab: IncidentLab,
  open: OpenIncident,
  settings: SettingsStore,
  ports: LessonPorts,
): Promise<IncidentStores> {
  const lesson = lessonOfIncident(lab, open)
  const draftId = getIncidentDraftId(open)
  const { workspace, autosave } = openWork({ ...lesson, id: draftId }, await loadDraft(draftId, ports), ports)
  const { seed, epoch, machinesDiffer } = lab.run
  const replay: Replay = { files: lesson.start, epoch, machinesDiffer, commands: [], until: 0 }
  // [IP10] Whatever shows the run reads its log, and so learns nothing of the trigger while the incident is open.
  const start: SandboxRuntime['start'] = (request, listener, world) => {
    if (response.store.getState().postMortem !== null) return ports.runtime.start(request, listener, world)
    const conceal = createConcealer(request.commands)
    return ports.runtime.start(request, { ...listener, events: (all) => listener.events(all.map(conceal)) }, world)
  }
  // Edits reach the lab only with a deployment, and no deployment changes what it consists of.
  const run = createRun(
    { lessonId: open.lessonId, seed, files: () => replay.files, starterLab: lab.run.lab, replay },
    { ...ports, runtime: { ...ports.runtime, start }, readLab: () => ({ lab: lab.run.lab, problems: [] }) },
  )
  const checks = createChecks({ lesson, files: () => replay.files, checks: () => ({}), onVerdict: () => {} }, ports)
  const ui = createUi()
  ui.setState({ panel: 'traces' })
  const response = createResponse(
    {
      lab,
      open,
      workspace,
      replay(playback) {
        Object.assign(replay, playback)
        return run.store.getState().start()
      },
      linkTo: (playback) => linkToShift(lab, playback, ports),
    },
    ports,
  )
  const stops = followRuns(run.store, checks.store, ui)
  void response.store.getState().show(RELEASE)
  const dispose = (): void => {
    for (const stop of stops) stop()
    response.dispose()
    run.dispose()
    checks.dispose()
  }
  // The customers' tokens come from the lesson, so they are nobody's secrets.
  const published = () => [lab.lesson, replay.commands]
  return createLessonStores({ run, checks, ui, ports, dispose }, settings, {
    kind: 'incident',
    lesson,
    workspace,
    autosave,
    lab,
    response: response.store,
    published: lab.lesson,
    project: () => ports.projectOf(lab.lesson, { ...workspace.getState().files }),
    revealLog: revealTrigger,
    share(options) {
      const state = run.store.getState()
      const whole = { ...state, events: revealTrigger(state.events) }
      return buildSharePath(lab.lesson, whole, ui.getState(), ports, options, published())
    },
  })
}

/** A shift that does not fit in a link costs the post-mortem only its replay. */
async function linkToShift({ lesson, run }: IncidentLab, playback: Playback, ports: LessonPorts): Promise<string> {
  const link = toRunLink(lesson, { ...run, ...playback }, await ports.links())
  try {
    return await writeSharePath(link, { published: [lesson, playback.commands], events: [] }, ports)
  } catch (error) {
    if (error instanceof LinkError) return ''
    throw error
  }
}
