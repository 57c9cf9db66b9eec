import { failureLines } from '../../contract/failure-text.ts'
import type { PlaceInTotal } from '../../contract/scheme.ts'
import { plural } from '../../lib/plural.ts'
import { passes, roundPoints, type GradedAttempt } from '../best-attempt.ts'
import type { Grade } from '../grader.ts'
import { timeText } from '../lateness/dates.ts'
import { hasTime } from '../lateness/attempt-timing.ts'
import { summariseGradedChecks, type CheckSummary, type Standing } from '../results.ts'
import { renderCodeListing, type Listing } from './code-listing.ts'
import { html, joinHtml, page, percent, tag, renderInlineCode, type Html, type Part } from './html.ts'
import { getLearnerTotal, type LearnerResults, type Report } from './report.ts'

/**
 * [GR7] A learner's page. With `isForLearner`, it is the feedback that they get: it has no link to the class, and no
 * paths of the instructor's machine.
 */
export function learnerPage(report: Report, own: LearnerResults, isForLearner: boolean): string {
  const { name, standings, ungraded, missing, excused } = own
  const { total: points, outOf, lessons: places } = getLearnerTotal(report.results, own)
  const sections = [...report.results.lessons, { id: '', title: 'Other files', weight: 1 }].map(
    ({ id, title, weight }) => {
      const standing = standings.find(({ lesson }) => lesson === id)
      const waiting = ungraded.filter(({ lesson }) => lesson === id)
      const absence = [...missing, ...excused].find(({ lesson }) => lesson === id)
      if (!standing && !absence && waiting.length === 0) return false
      const state = standing
        ? `${standing.points} of ${plural(standing.pointsMax, 'point')} (${percent(standing.points / (standing.pointsMax || 1))})`
        : !absence
          ? 'No grade yet'
          : excused.includes(absence)
            ? 'Excused'
            : 'Nothing submitted'
      const comment = (standing ?? absence)?.comment
      const placeOf = (place: string): string => (isForLearner ? place.split(/[\\/]/).at(-1)! : place)
      return html`<section><h2>${title} ${standing && renderStandingTags(standing)}${renderWeightTag(weight)}${renderPlaceTag(places[id])}<span class="score">${state}</span></h2>
${comment && html`<p class="box"><b>From your instructor:</b> ${comment}</p>`}
${waiting.map(({ place, problem }) => html`<p class="box warn"><b>${placeOf(place)}</b> is not graded: ${problem}</p>`)}
${standing && standingOf(report, isForLearner ? standing : withChecksRevealed(standing), placeOf)}</section>`
    },
  )
  const total = sections.filter(Boolean).length > 1 && html`<p class="soft">${points} of ${outOf} points in total</p>`
  return page(report.look, name, html`<h1>${name}</h1>${total}${sections}`, isForLearner ? undefined : '../index.html')
}

function withChecksRevealed({ best, ...standing }: Standing): Standing {
  if (!best) return standing
  const revealed = {
    ...best,
    grade: { ...best.grade, checks: best.grade.checks.map((one) => ({ ...one, hidden: false })) },
  }
  return { ...standing, best: revealed, attempts: standing.attempts.map((one) => (one === best ? revealed : one)) }
}

export const renderWeightTag = (weight = 1): Part => weight !== 1 && [' ', tag('plain', `weight ${weight}`)]

/** Only for the places that a scheme gives. */
export const renderPlaceTag = (place: PlaceInTotal | undefined): Part =>
  (place === 'dropped' || place === 'bonus' || place === 'practice') && [' ', tag('plain', place)]

export function renderStandingTags({ best, override }: Standing): Part {
  return joinHtml(
    [
      override && tag('plain', 'override'),
      best?.late && tag('warn', best.daysLate > 0 ? `${plural(best.daysLate, 'day')} late` : 'late'),
      best?.grade.notStarted && tag('bad', 'did not start'),
    ].filter(Boolean),
    ' ',
  )
}

function standingOf(
  report: Report,
  { lesson, points, best, attempts, override, bonus = 0 }: Standing,
  placeOf: (place: string) => string,
): Part {
  if (!best) return html`<p class="soft">The instructor has set these points.</p>`
  const { grade } = best
  const { listings, more } = grade.sitting ? { listings: [], more: 0 } : report.codeOf(best.key)
  const earned = roundPoints(grade.points + (best.marks ?? 0))
  const sentences = [
    override && `The instructor has set these points. Without the override, the grade would be ${best.counted}.`,
    best.marks !== undefined && `Marking added ${plural(best.marks, 'point')}.`,
    !override &&
      best.counted < earned &&
      `The ${best.marks ? 'work earned' : 'checks gave'} ${plural(earned, 'point')}. ${percent(1 - best.counted / earned)} was deducted for lateness.`,
    !override &&
      roundPoints(points - bonus) > best.counted &&
      'The grade uses the points of another sitting, which scored higher but did not pass.',
    bonus > 0 && `The grade includes a bonus of ${plural(bonus, 'point')}.`,
    ...best.notes,
    ...(grade.sitting?.notes ?? []),
  ].filter(Boolean)
  const code =
    !grade.sitting &&
    html`<div><h3>Submitted code <span class="soft">(+ marks new and changed lines)</span></h3>${listings.map((listing) => renderCodeListing(listing, markIn(listing, grade)))}
${listings.length === 0 && html`<p class="soft">The graded files are the same as the starter's.</p>`}${more > 0 && html`<p class="soft">And ${plural(more, 'more file')}.</p>`}</div>`
  return html`${sentences.length > 0 && html`<p>${joinHtml(sentences, ' ')}</p>`}
<div class="work"><div>${sittingOf(best)}${findingsOf(grade)}
<details${attempts.length > 1 && html` open`}><summary>${plural(attempts.length, 'attempt')}</summary>
<ul class="list">${attempts.map((attempt) => attemptOf(attempt, attempts.length > 1 && attempt === best, report.offsetOf(lesson, attempt.at), placeOf))}</ul></details></div>${code}</div>`
}

const markIn =
  ({ file }: Listing, { notStarted }: Grade) =>
  ({ isChanged }: { isChanged: boolean }, number: number): string =>
    notStarted?.file === file && notStarted.line === number ? 'fault' : isChanged ? 'changed' : ''

function sittingOf(best: GradedAttempt): Part {
  if (!best.grade.sitting) return false
  const { reason, skills, seed } = best.grade.sitting
  return html`<p><b>${passes(best) ? 'Passed' : 'Not passed'}.</b> ${reason} Seed ${seed}.</p>
<p>${joinHtml(
    skills.map(({ name, points, pointsMax }) => `${name}: ${points} of ${pointsMax}`),
    html`<br>`,
  )}</p>`
}

/** The failed checks come first. Those that failed because a service did not start are one finding. */
function findingsOf({ checks, notStarted, problem }: Grade): Html {
  const all = summariseGradedChecks(checks)
  const listed = all
    .filter(({ passed, message }) => passed || message !== notStarted?.message)
    .sort((a, b) => Number(a.passed) - Number(b.passed))
  return html`<h3>Checks</h3>${problem !== '' && html`<div class="box bad"><b>The checks did not finish.</b><pre>${problem}</pre></div>`}
${notStarted && html`<div class="box bad"><b>${notStarted.message}</b><pre>${notStarted.traceback}</pre></div><p class="soft">${plural(all.length - listed.length, 'check')} could not run because of this.</p>`}
<ul class="checks">${listed.map(checkOf)}</ul>
${listed.some(({ guard }) => guard) && html`<small>A check that the starter already passes earns no points, but costs points if it fails.</small>`}`
}

/** For a hidden check, learners see only that it failed, and its hint. */
function checkOf(check: CheckSummary): Html {
  const { title, hidden, points, cost, passed } = check
  const worth = cost === undefined ? `${passed ? points : 0} of ${points}` : passed ? 'no points' : `−${cost}`
  const details = passed ? [] : failureLines(check)
  return html`<li><span role="img" aria-label="${passed ? 'Passed' : 'Failed'}" class="${passed ? 'pass' : 'fail'}">${passed ? '✓' : '✗'}</span>
<span>${hidden ? 'A hidden check' : title}</span><span class="soft">${worth}</span>${details.map(detailOf)}</li>`
}

/** Lines of code and variables are indented. */
const detailOf = (text: string): Html =>
  text.startsWith('  ')
    ? html`<small class="source">${text.slice(2)}</small>`
    : html`<small>${renderInlineCode(text)}</small>`

const SOURCES = {
  table: 'from the table of times',
  worksheet: 'from Moodle',
  commit: 'the time of the commit',
  file: "the file's timestamp",
}

function attemptOf(attempt: GradedAttempt, isBest: boolean, offset: number, placeOf: (place: string) => string): Html {
  const { at, timeSource, late, counted, place, isExtra } = attempt
  const when = hasTime(attempt)
    ? `${timeText(at, offset)}, ${SOURCES[timeSource as keyof typeof SOURCES]}`
    : timeSource === 'canvas'
      ? `${late ? 'Late' : 'On time'} in Canvas`
      : 'Time unknown'
  const result = isExtra ? 'over the limit on attempts' : plural(counted, 'point')
  return html`<li>${placeOf(place)}: ${result} ${isBest && tag('good', 'counts')} ${late && tag('warn', 'late')}<small>${when}</small></li>`
}
