import { it } from 'vitest'
import * as z from 'zod'
import { pin } from './pin.ts'
import { loadDefinitions, type Definition } from './read/definitions.ts'
import { linesOf, type Shape } from './read/shape.ts'

/**
 * For each snapshot, the schemas with which the product reads a format, and the constants that belong to the format.
 * Where one of these schemas contains another, the snapshot refers to it as `<name>`.
 */
const SNAPSHOTS: Record<string, Record<string, Definition>> = {
  'run-commands': {
    command: ['src/contract/commands.ts', 'worldCommandSchema'],
    timedCommand: ['src/contract/commands.ts', 'timedCommandSchema'],
    fault: ['src/contract/faults.ts', 'faultSpecSchema'],
    faultScope: ['src/contract/faults.ts', 'faultScopeSchema'],
    file: ['src/contract/files.ts', 'contentSchema'],
  },
  events: { event: ['src/contract/events.ts', 'labEventSchema'] },
  link: {
    link: ['src/contract/link.ts', 'runLinkSchema'],
    linkPath: ['src/contract/link-encoding.ts', 'LINK_PATH'],
    linkVersion: ['src/contract/link-encoding.ts', 'VERSION'],
  },
  'recorded-run': { run: ['src/checks/scenario/schedule.ts', 'scheduleSchema'] },
  'exported-project': {
    manifest: ['src/lab/export/manifest.ts', 'manifestSchema'],
    manifestPath: ['src/lab/export/manifest.ts', 'MANIFEST'],
  },
  scenario: { scenario: ['src/checks/scenario/scenario-file.ts', 'scenarioSchema'] },
  'local-storage': {
    journal: ['src/page/shared/stores/storage/local.ts', 'journalledSchema'],
    folderJournal: ['src/page/shared/stores/storage/local.ts', 'unwrittenSchema'],
    answers: ['src/page/shared/stores/storage/local.ts', 'answersSchema'],
    settings: ['src/page/shared/stores/settings.ts', 'settingsSchema'],
    backups: ['src/page/device/backup/stores/reminder.ts', 'logSchema'],
    openIncident: ['src/page/incidents/stores/schemas.ts', 'openIncidentSchema'],
    postMortem: ['src/page/incidents/stores/schemas.ts', 'postMortemSchema'],
    sittingClock: ['src/page/sittings/stores/saved-sitting.ts', 'clockSchema'],
  },
  'progress-file': {
    header: ['src/page/device/backup/stores/progress-file.ts', 'fileSchema'],
    progress: ['src/page/device/backup/stores/progress-file.ts', 'contentSchema'],
    progressVersion: ['src/page/device/backup/stores/progress-file.ts', 'VERSION'],
  },
  'class-download': {
    rulesPath: ['src/grading/intake/school-download.ts', 'CLASS_RULES_FILE'],
    class: ['src/school/download/format.ts', 'classRulesSchema'],
    learner: ['src/school/download/format.ts', 'learnerRulesSchema'],
  },
  'record-read': { record: ['src/grading/intake/sorting.ts', 'recordSchema'] },
  sitting: { sitting: ['src/contract/sitting.ts', 'sittingRecordSchema'] },
  editions: {
    archive: ['src/course/lesson/archive/restore.ts', 'courseFileSchema'],
    edition: ['src/contract/edition.ts', 'editionSchema'],
  },
  archive: {
    entry: ['src/course/lesson/archive/entries.ts', 'entrySchema'],
    archivePath: ['src/contract/edition.ts', 'ARCHIVE'],
  },
  'lesson-editions': { earlierEditions: ['src/course/lesson/archive/restore.ts', 'lessonFileSchema'] },
  'grades-read': { grades: ['src/grading/certify/results-file.ts', 'resultsSchema'] },
  evidence: { evidence: ['src/grading/evidence.ts', 'evidenceSchema'] },
  'self-study': { certificate: ['src/course/certify/self-study/evidence.ts', 'evidenceSchema'] },
  issuer: {
    'issuer.yaml': ['src/grading/certify/issuer-settings.ts', 'issuerSchema'],
    'issuer.json': ['src/grading/certify/issuer-folder.ts', 'trustedIssuerSchema'],
    register: ['src/grading/certify/register.ts', 'registerSchema'],
    registerPath: ['src/grading/certify/issuer-folder.ts', 'REGISTER'],
  },
  autograder: { manifest: ['src/publish/autograder/manifest.ts', 'manifestSchema'] },
  'resume-diff': { diff: ['src/page/school/platform/adapters/work-diff.ts', 'diffSchema'] },
  'course-files': {
    'course.yaml': ['src/course/lesson/schema.ts', 'courseSchema'],
    'glossary.yaml': ['src/course/lesson/glossary.ts', 'glossarySchema'],
    'grading.yaml': ['src/grading/grading-yaml.ts', 'gradingSchema'],
    'lesson.md': ['src/course/lesson/schema.ts', 'frontmatterSchema'],
    'module.yaml': ['src/course/lesson/schema.ts', 'partSchema'],
    'mutant.yaml': ['src/course/lesson/schema.ts', 'mutantSchema'],
    'review.yaml': ['src/course/lesson/review-schema.ts', 'reviewSchema'],
    'task.yaml': ['src/course/lesson/schema.ts', 'taskSchema'],
  },
  compose: {
    composeFiles: ['src/lab/compose/compose-files.ts', 'COMPOSE_FILES'],
    supported: ['src/lab/compose/supported-keys.ts', 'SUPPORTED_KEYS'],
    leftOut: ['src/lab/compose/supported-keys.ts', 'IGNORED_KEYS'],
  },
  'host-protocol': {
    toHost: ['src/contract/remote-messages.ts', 'toHostSchema'],
    fromHost: ['src/contract/remote-messages.ts', 'fromHostSchema'],
    request: ['src/contract/run.ts', 'runRequestSchema'],
    checkResult: ['src/contract/grade.ts', 'checkResultSchema'],
    bytesKey: ['src/runtime/remote/wire.ts', 'MARK'],
  },
}

const values = loadDefinitions<string>(Object.assign({}, ...Object.values(SNAPSHOTS)))
const registry = z.registry<{ id: string }>()
for (const [id, value] of Object.entries(values)) if (value instanceof z.core.$ZodType) registry.add(value, { id })
const shapes = z.toJSONSchema(registry, { io: 'input', unrepresentable: 'any' }).schemas as Record<string, Shape>

function describe(name: string): string[] {
  const shape = shapes[name]
  if (shape !== undefined) return linesOf(name, shape)
  return [values[name]]
    .flat()
    .map((value) => `${name} = ${JSON.stringify(value)}`)
    .sort()
}

it.each(Object.entries(SNAPSHOTS))('%s keeps its schema', async (snapshot, definitions) => {
  await pin(
    snapshot,
    Object.keys(definitions).flatMap((name) => [...describe(name), '']),
  )
})
