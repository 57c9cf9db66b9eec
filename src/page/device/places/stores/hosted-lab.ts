import { applyEdits, type Lesson } from '../../../shared/stores/contract.ts'
import { folderToLesson } from '../../../playground/folder/stores/lesson.ts'
import { followRuns, onChange } from '../../../lab/stores/follow-runs.ts'
import { HOSTED_LESSON_ID } from '../../../shared/stores/reserved-lesson-ids.ts'
import type { LessonStores } from '../../../lab/stores/lesson-stores.ts'
import { createChecks } from '../../../lab/stores/checks.ts'
import type { JoinRun } from '../../../lab/stores/ports.ts'
import { contextFolder } from '../../../../lab/reload/affected-services.ts'
import { createRun } from '../../../lab/stores/run/index.ts'
import type { SettingsStore } from '../../../shared/stores/settings.ts'
import { createUi } from '../../../lab/stores/ui.ts'
import { getInitialContent, createWorkspace } from '../../../lab/stores/workspace.ts'
import { RunJoiner } from '../../../lab/stores/run/join.ts'
import type { LessonPorts } from '../../../lesson/stores/ports.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'
import { createLessonStores } from '../../../lesson/stores/create-stores.ts'

export interface HostPorts extends LessonPorts {
  /** The host on this machine that runs the labs, such as localhost:4180; undefined if this tab runs them. */
  host?: string | undefined
  /** The host's full address. The learner has to allow the connection. */
  hostAddress?: string | undefined
  /** Joins the host's present run, and receives its whole log first. Resolves to null if nothing runs. */
  joinHost?: JoinRun | undefined
}

export interface HostApp extends AppStores {
  /** The lab that the host runs from its own folder; null where the page has no host. */
  openHosted: (() => Promise<LessonStores>) | null
}

/**
 * Opens the lab that a host on this machine runs from its own folder. The learner can watch and control it here, but
 * edits the files there. Rejects if nothing runs.
 */
export async function openHosted(
  host: string,
  join: JoinRun,
  settings: SettingsStore,
  ports: HostPorts,
): Promise<LessonStores> {
  const lesson: Lesson = {
    ...folderToLesson(host, {}),
    id: HOSTED_LESSON_ID,
    part: { id: HOSTED_LESSON_ID, title: 'A host on this computer', order: 0 },
    summary: 'The lab that faultline host runs. Your actions here apply to it directly; edit its files in its folder.',
  }
  const workspace = createWorkspace(lesson, null)
  workspace.setState({ hold: 'viewing' })
  const files = () => workspace.getState().files
  const run = createRun(
    {
      lessonId: lesson.id,
      seed: 1,

      files,
      joiner: (context) => new RunJoiner(context, join),
    },
    ports,
  )
  const checks = createChecks({ lesson, files, checks: () => ({}), onVerdict: () => {} }, ports)
  const ui = createUi()
  // This lesson's text is only two lines, so a phone shows the panels first.
  ui.getState().showSheet('panels')
  let seen = 0

  /** Shows the files as the services know them: those from the start of the run, with the edits in its log. */
  const showBegun = (): void => {
    const { began } = run.store.getState()
    if (began === null) return
    const start = began.files
    const { open } = folderToLesson(host, start, began.lab.services.map(contextFolder))
    workspace.setState({
      start,
      known: start,
      ...getInitialContent({ ...lesson, start, open }, null),
      revision: workspace.getState().revision + 1,
    })
    seen = 0
    showEdits()
  }
  const showEdits = (): void => {
    const { events } = run.store.getState()
    const before = files()
    let after = before
    for (; seen < events.length; seen++) {
      const event = events[seen]!
      if (event.kind === 'command' && event.command.type === 'restart' && event.command.files !== undefined)
        after = applyEdits(after, event.command.files)
    }
    if (after !== before) workspace.setState({ files: after, revision: workspace.getState().revision + 1 })
  }

  await run.store.getState().start()
  const { failure } = run.store.getState()
  if (failure !== null) {
    run.dispose()
    throw new Error(`${failure.title}. ${failure.detail} ${failure.help}`)
  }
  showBegun()
  const unsubscribe = [
    ...followRuns(run.store, checks.store, ui),
    onChange(run.store, (state) => state.began, showBegun),
    onChange(run.store, (state) => state.version, showEdits),
  ]
  const dispose = (): void => {
    for (const stop of unsubscribe) stop()
    run.dispose()
    checks.dispose()
  }
  return createLessonStores({ run, checks, ui, ports, dispose }, settings, {
    kind: 'host',
    lesson,
    workspace,
    published: null,
    share: () =>
      Promise.reject(
        Object.assign(new Error('A run on a host cannot be shared as a link.'), {
          help: 'Start the host with --record: you can then replay the run with `faultline run DIR --schedule FILE`.',
        }),
      ),
  })
}
