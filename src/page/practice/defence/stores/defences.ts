import { CHALLENGES } from '../../../../contract/defence.ts'
import { applyEdits, type Files, type Lesson } from '../../../shared/stores/contract.ts'
import { noteDefence, notePractised } from './defence-results.ts'
import { Ownership } from '../../../shared/stores/storage/ownership.ts'
import type { DefenceResult } from '../../../shared/stores/ports.ts'
import type { ProgressStore } from '../../../shared/stores/progress/progress.ts'
import { recordAttempt, type Item } from '../../review/stores/history.ts'
import { toLocalDay } from '../../../shared/stores/progress/study-days.ts'
import { createDefence, type DefenceStore } from './defence.ts'
import type { DefenceLab } from './lab.ts'
import { hasOwnPython } from './invitation.ts'
import { KeptDefence, nameDefence } from './saved-defence.ts'
import type { LessonApp } from '../../../lesson/stores/ports.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

export interface Defences {
  /** For challenges that come from elsewhere. `files`: the whole project that has passed. */
  openLab(lesson: Lesson, files: Files): Promise<DefenceLab>
  /** Goes on with the lesson's unfinished defence, or prepares a new one. Null if no Python of the learner's has passed. */
  open(lessonId: string): Promise<OpenDefence | null>
  /** The same for the one challenge of the daily review. */
  openDaily(item: Item): Promise<OpenDefence | null>
  /** Returns the memory of its labs. */
  release(this: void): void
}

export interface OpenDefence {
  lab: DefenceLab
  store: DefenceStore
  /** The lesson has changed since the pass, so the files may no longer work. */
  isOutdated: boolean
}

interface Occasion {
  /** Where it is stored. */
  name: string
  count: number
  /** Whether one that ended at this time makes way for a new one. Otherwise, it stays until its score is shown. */
  isPast?(ended: number): boolean
  onEnd(result: DefenceResult): Promise<void>
}

interface Learner {
  progress: ProgressStore
  /** Loads the learner's own variant. */
  loadLesson(this: void, id: string): Promise<Lesson>
}

type Ports = Pick<LabPorts, 'runtime' | 'activity' | 'links' | 'now' | 'newId' | 'tabs' | 'timers'> &
  Pick<Defences, 'openLab'>

export interface DefenceApp extends LessonApp {
  /** Loaded when first used. */
  defences?: () => Promise<Defences>
}

export function createDefences({ progress, loadLesson }: Learner, ports: Ports): Defences {
  async function open(lessonId: string, { name, count, isPast, onEnd }: Occasion): Promise<OpenDefence | null> {
    // In a school, this waits for the learner's work too.
    const lesson = await loadLesson(lessonId)
    const passed = progress.getState().byLesson[lessonId]
    const kept = new KeptDefence(ports.activity, { name, topic: lessonId })
    const stored = kept.read()
    const begun = stored?.ended !== undefined && isPast?.(stored.ended) ? undefined : stored
    if (begun === undefined && !hasOwnPython(passed)) return null
    const { work, practised = [] } = passed ?? {}
    const first = begun ?? { ...NOT_BEGUN, edits: work!.edits, seed: ports.newId(), practised }
    const lab = await ports.openLab(lesson, applyEdits(lesson.start, first.edits))
    const onPractised = (id: string) => void notePractised(progress, lessonId, [id])
    const createOwnership = (onChange: (isOwner: boolean) => void) =>
      new Ownership({ lessonId: name, tab: ports.newId() }, ports, onChange)
    const { computeFilesDigest } = await ports.links()
    return {
      lab,
      store: createDefence({ lab, count, first, kept, createOwnership, now: ports.now, onPractised, onEnd }),
      isOutdated: work?.version !== computeFilesDigest({ ...lesson.start, ...lesson.checks }),
    }
  }
  return {
    openLab: ports.openLab,
    open: (lessonId) =>
      open(lessonId, {
        name: nameDefence(lessonId),
        count: CHALLENGES.short,
        onEnd: async (result) => (result.challenges > 0 ? noteDefence(progress, lessonId, result) : undefined),
      }),
    openDaily: (item) =>
      open(item.lessonId, {
        name: 'daily-challenge',
        count: 1,
        isPast: (ended) => toLocalDay(ended) !== toLocalDay(ports.now()),
        onEnd: ({ at, score, challenges }) =>
          recordAttempt(progress, item, { at, grade: challenges === 0 ? 'missed' : score > 0 ? 'good' : 'again' }),
      }),
    release: () => ports.runtime.release?.(),
  }
}

const NOT_BEGUN = { challenges: [], isDrawn: false, answers: [], marks: [], at: -1 }
