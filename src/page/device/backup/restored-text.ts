import { plural } from '../../../lib/plural.ts'
import type { SittingOutcome, RestoreResult } from './stores/types.ts'
import type { LessonCard } from '../../shared/stores/contract.ts'

const MAX_NAMED_ITEMS = 5

function listed(items: readonly string[], separator = ', '): string {
  const more = items.length - MAX_NAMED_ITEMS
  return `${items.slice(0, MAX_NAMED_ITEMS).join(separator)}${more > 0 ? ` and ${more} more` : ''}`
}

/** Quoted, because some titles contain commas. */
const quoted = (names: readonly string[]): string => listed(names.map((name) => `“${name}”`))

const CLOCK = 'Its timer treats the time since the backup as if you had closed the tab.'
const SITTINGS: Record<SittingOutcome, (title: string) => string> = {
  finished: (title) => `Restored your finished sitting of ${title}.`,
  running: (title) => `Restored your unfinished sitting of ${title}. ${CLOCK}`,
  'own-files': (title) =>
    `Updated your unfinished sitting of ${title}. ` +
    `Its editor keeps this browser’s files, which differ from the backup’s. ${CLOCK}`,
  kept: (title) => `Skipped the sitting of ${title}: this browser has a different or later one.`,
}

/** [K19] Says what a restore has done and what it has skipped, in a sentence or two each. */
export function restoredText(restored: RestoreResult, cards: readonly LessonCard[]): string[] {
  const { results, files, kept, unknown, projects, copies, incidents, answers, keptAnswers, damaged, problem } =
    restored
  const titleOf = (id: string) =>
    id === 'today' ? 'The incident of the day' : (cards.find((card) => card.id === id)?.title ?? id)
  const lessons = (ids: readonly string[]) => quoted(ids.map(titleOf))
  // Only the lessons of the course show their versions.
  const inVersions = kept.filter((id) => cards.some((card) => card.id === id))
  const skipped = kept.filter((id) => !inVersions.includes(id))
  const sentences = [
    problem !== '' && `Some of the backup could not be restored. ${problem}`,
    damaged.length > 0 && `Skipped damaged parts of the file: ${listed(damaged, '; ')}.`,
    results > 0 &&
      `Loaded the results of ${plural(results, 'lesson')}, except where this browser already had a better result.`,
    files.length > 0 && `Restored your files for ${lessons(files)}.`,
    inVersions.length > 0 &&
      `Kept this browser’s files for ${lessons(inVersions)}. To get the backup’s files, choose “Compare with an earlier version…” in the lesson.`,
    skipped.length > 0 &&
      `Skipped the files for ${lessons(skipped)}, which you have changed in this browser. ` +
        'To use the backup’s files, reset all the lesson’s files, then restore again.',
    restored.versions.length > 0 &&
      `Added earlier versions of your files to the history of ${plural(restored.versions.length, 'lesson')}. They do not replace your current files.`,
    projects.length > 0 && `Restored ${plural(projects.length, 'project')}: ${quoted(projects)}.`,
    copies.length > 0 &&
      'Where a project differs from the one in this browser, you now have both. ' +
        `The backup’s version was added as ${quoted(copies)}.`,
    ...restored.sittings.map(({ name, outcome }) => SITTINGS[outcome](lessons([name]))),
    incidents > 0 && `Restored your results for ${plural(incidents, 'incident')} of the day.`,
    restored.postMortems > 0 && `Restored ${plural(restored.postMortems, 'post-mortem')}.`,
    restored.openIncident === 'restored' && 'Restored your open incident.',
    restored.openIncident === 'kept' && 'Skipped the open incident: this browser has one of its own.',
    restored.studyDays > 0 && `Restored ${plural(restored.studyDays, 'day')} of study history.`,
    restored.puzzles > 0 && `Restored ${plural(restored.puzzles, 'solved puzzle')}.`,
    answers.length > 0 && `Restored your answers in ${plural(answers.length, 'lesson')}.`,
    keptAnswers.length > 0 &&
      `Skipped the answers for ${lessons(keptAnswers)}: you answered differently in this browser.`,
    restored.hasSettings && 'Restored the settings that you had not changed in this browser.',
    unknown.length > 0 &&
      `This course does not have ${quoted(unknown)}, so that work is stored but not shown. ` +
        'Is the backup from another course?',
  ].filter((sentence) => sentence !== false)
  return sentences.length === 0 ? ['This browser already has everything in this backup.'] : sentences
}
