import { computeFileEdits, applyEdits, type Files } from '../../../contract/files.ts'
import type { Incident, MarkPart } from '../../../contract/incident.ts'
import { listChanges } from '../../../course/diff/line-diff.ts'
import type { IncidentLab } from './lab.ts'
import type { FileDiffs, OpenIncident, PostMortem } from './schemas.ts'

const diffFiles = (before: Files, after: Files): FileDiffs =>
  Object.keys(computeFileEdits(before, after)).map((path) => ({
    path,
    lines: listChanges(before[path] ?? null, after[path] ?? null),
  }))

/** Compares the release without one of its changes with the whole release, so lines have the editor's numbers. */
export const diffChange = (lab: IncidentLab, { changes }: Incident, index: number): FileDiffs =>
  diffFiles(lab.apply(changes.toSpliced(index, 1)), lab.apply(changes))

/** '' until the learner has changed the file that they were given. */
export const ownTests = ({ tests, incident }: OpenIncident): string => (tests === incident.template ? '' : tests)

/** [IP5] Everything but the learner's own words, which they add afterwards. */
export function draftPostMortem(
  lab: IncidentLab,
  open: OpenIncident,
  { marks, ended, replay }: { marks: MarkPart[]; ended: number; replay: string },
): PostMortem {
  const { id, lessonId, isModel, began, incident, moments, deployments } = open
  const { cause, symptom, trigger, changes } = incident
  const release = lab.apply(changes)
  const last = deployments.at(-1)
  return {
    id,
    lessonId,
    isModel,
    began,
    ended,
    cause: { id: incident.id, kind: cause.kind, name: cause.name },
    points: marks.reduce((sum, { points }) => sum + points, 0),
    isResolved: last?.outcome.isHealthy === true && open.accused === cause.change,
    project: lab.lesson.title,
    symptom,
    trigger: trigger.words,
    explanation: cause.explanation,
    taughtIn: cause.lesson,
    moments,
    release: open.release,
    deployments: deployments.map(({ at, isRollback, outcome }) => ({ at, isRollback, outcome })),
    change: { title: changes[cause.change]!.title, diff: diffChange(lab, incident, cause.change) },
    repair: last && !last.isRollback ? diffFiles(release, applyEdits(release, last.edits)) : [],
    tests: ownTests(open),
    marks,
    words: { summary: '', prevention: '' },
    replay,
  }
}
