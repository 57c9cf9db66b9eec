import { applyEdits, getFileText, type Files } from '../../contract/files.ts'
import { selectPytestFiles, selectServiceFiles } from '../../contract/folder.ts'
import type { Lesson } from '../../contract/lesson.ts'
import { PACKAGE_LOCK } from '../../contract/packages.ts'
import { filesUnder } from '../../course/lesson/overlay.ts'
import { withRequest } from '../recording/insert-recording.ts'
import { PLACEHOLDERS } from '../placeholders.ts'
import { newLessonFiles } from '../skeleton.ts'
import { folderToDraft, prefixPaths } from './draft.ts'
import { withEntry, withoutKeys } from './edit-text.ts'
import { pendingMutantYaml, MUTANT_YAML, mutantEdits, applyMutantFiles } from './mutant-files.ts'
import { pickPackageLock } from './editor-files.ts'

const asDraft = (files: Files): Files => folderToDraft({ files, withheld: {} }, { hasDistinctId: true })

/** The lesson of `faultline new lesson`, which passes as it stands. Its mutant is a diff, which follows the solution. */
export function exampleDraft(title: string): Files {
  const [name, check] = ['greets-nobody', 'test_says_hello']
  const given = {
    ...newLessonFiles(title),
    [`mutants/${name}/${MUTANT_YAML}`]: pendingMutantYaml(check, 'The body must be'),
  }
  const solved = filesUnder(given, 'solution')
  return asDraft(applyEdits(given, mutantEdits(given, name, solved, applyMutantFiles(solved, given, name), check)))
}

/** A copy is a new lesson: nobody has passed it, or the lesson that it was split from. */
export const copyDraft = (files: Files): Files =>
  asDraft({ ...files, 'lesson.md': withoutKeys(getFileText(files, 'lesson.md') ?? '', ['added', 'splitFrom']) })

interface Project extends Pick<Lesson, 'title' | 'requests' | 'faults'> {
  files: Files
  /** The file that learners will change. */
  program: string
  /** What its checks are worth. */
  points?: number
  /** The starter gets only the files that differ from the template's. */
  template?: { name: string; files: Files }
}

/** [AU4] The project becomes both the starter and the solution. The author then makes them differ. Learners do not get its README. */
export function projectDraft({ title, files, requests, faults, program, points = 2, template }: Project): Files {
  const { 'README.md': readme, [PACKAGE_LOCK]: _lock, ...all } = selectServiceFiles(files)
  const isOwn = ([path, file]: [string, unknown]): boolean => path === program || file !== template?.files[path]
  const start = Object.fromEntries(Object.entries(all).filter(isOwn))
  const text = `---
title: ${JSON.stringify(title)}
summary: ${PLACEHOLDERS.summary}
objectives:
  - ${PLACEHOLDERS.objective}
minutes: 20
${template ? `template: ${JSON.stringify(template.name)}\n` : ''}open:
  - ${JSON.stringify(program)}
seeds: [1, 2]
points: ${points}
sources:
  - title: FastAPI
    url: https://fastapi.tiangolo.com/
---

${PLACEHOLDERS.text}
`
  return asDraft({
    'lesson.md': faults.reduce((source, one) => withEntry(source, 'faults', one), requests.reduce(withRequest, text)),
    ...(readme !== undefined && { 'README.md': readme }),
    ...prefixPaths('start', start),
    ...prefixPaths('solution', { [program]: files[program] ?? '' }),
    ...selectPytestFiles(files),
    ...pickPackageLock(files),
  })
}
