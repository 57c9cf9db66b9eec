import { median } from '../../lib/median.ts'
import { plural } from '../../lib/plural.ts'
import { roundPoints } from '../best-attempt.ts'
import { commonMistakes, type Results } from '../results.ts'
import { html, joinHtml, page, percent, table, tag, renderInlineCode, type Html, type Part } from './html.ts'
import { renderPlaceTag, renderStandingTags, renderWeightTag } from './learner.ts'
import {
  byLearner,
  learnerFile,
  pairFile,
  getLessonTitle,
  getLearnerTotal,
  type LearnerResults,
  type Report,
} from './report.ts'

/**
 * [GR7] The page for the instructor: first what needs a decision, then the grades, then what can be learnt from them.
 */
export function classPage({ results, look }: Report): string {
  const learners = byLearner(results)
  const shares = learners
    .filter(({ standings }) => standings.length > 0)
    .map((own) => getLearnerTotal(results, own))
    // Under a scheme, a total may have no maximum, or exceed it.
    .filter(({ outOf }) => outOf > 0 || !results.totals)
    .map(({ total, outOf }) => total / (outOf || 1))
  const figures: [string, Part][] = [
    ['Learners', learners.length],
    ['Average', shares.length > 0 ? percent(mean(shares)) : '–'],
    ['Median', shares.length > 0 ? percent(median(shares)!) : '–'],
    ['Late', results.standings.filter(({ best }) => best?.late).length],
    ['Not graded', results.ungraded.length],
    ['Not submitted', results.missing.length],
  ]
  return page(
    look,
    'Class results',
    html`<h1>Class results</h1>
<dl class="figures">${figures.map(([label, value]) => html`<div class="card"><dt>${label}</dt><dd>${value}</dd></div>`)}</dl>
${attentionOf(results)}
<div class="columns">${distributionOf(shares)}${lessonsOf(results)}</div>
${similarOf(results)}${placesOf(results)}${mistakesOf(results)}${gradesOf(results, learners)}${missingOf(results)}${notesOf(results)}
<p></p><small>Graded with Faultline ${results.faultline} and version ${results.course.version} of the course.</small>`,
  )
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length

const linkTo = (learner: string): Html => html`<a href="${learnerFile(learner)}">${learner}</a>`

/** Shows the first items, and folds the rest. */
function folded(items: readonly Part[], shown: number, show: (some: readonly Part[]) => Part): Part {
  const rest = items.length > shown + 1 ? items.slice(shown) : []
  return [
    show(items.slice(0, items.length - rest.length)),
    rest.length > 0 && html`<details><summary>${rest.length} more</summary>${show(rest)}</details>`,
  ]
}
const listOf = (items: readonly Part[]): Part =>
  folded(items, 3, (some) => html`<ul class="list">${some.map((item) => html`<li>${item}</li>`)}</ul>`)
const linksTo = (learners: readonly string[]): Part => folded(learners.map(linkTo), 4, (some) => joinHtml(some, ', '))

function attentionOf({ ungraded, problems }: Results): Part {
  const items = [
    ...problems,
    ...ungraded.map(
      ({ learner, place, problem }) =>
        html`The submission of ${linkTo(learner)} is not graded: ${problem}<small>${place}</small>`,
    ),
  ]
  return (
    items.length > 0 &&
    html`<section class="attention"><h2>Needs your attention ${tag('warn', String(items.length))}</h2>${listOf(items)}</section>`
  )
}

function distributionOf(shares: readonly number[]): Html {
  const counts = Array.from(
    { length: 11 },
    (_, i) => shares.filter((share) => Math.min(10, Math.floor(share * 10 + 1e-9)) === i).length,
  )
  const bars = counts.map((learners, i) => {
    const label = `${i === 10 ? '100%' : `${i * 10} to ${i * 10 + 9}%`}: ${plural(learners, 'learner')}`
    return html`<li aria-label="${label}" title="${label}">${learners > 0 && learners}<i style="height:${Math.ceil((108 * learners) / Math.max(1, ...counts))}px"></i><span>${i * 10}</span></li>`
  })
  return html`<section><h2>Distribution</h2><ul class="bars">${bars}</ul><small>Learners with a grade, by their total in percent</small></section>`
}

function lessonsOf({ lessons, standings }: Results): Html {
  const rows = lessons.map(({ id, title, pointsMax, weight }) => {
    const own = standings.filter(({ lesson }) => lesson === id)
    const points = own.map((one) => one.points)
    const cells = [
      own.length,
      own.filter((one) => one.points === one.pointsMax).length,
      own.length > 0 ? `${roundPoints(mean(points)).toFixed(1)} of ${pointsMax}` : '–',
    ]
    return html`<tr><th scope="row">${title}${renderWeightTag(weight)}</th>${cells.map((cell) => html`<td class="n">${cell}</td>`)}</tr>`
  })
  return html`<section><h2>Lessons</h2>${table('Lessons', ['Lesson', ['Graded'], ['Full marks'], ['Average']], rows)}</section>`
}

function gradesOf(results: Results, learners: readonly LearnerResults[]): Html {
  const rows = learners.map((own) => {
    const { total: points, outOf, lessons: places } = getLearnerTotal(results, own)
    const cellOf = (id: string): Part => {
      const has = (list: readonly { lesson: string }[]): boolean => list.some(({ lesson }) => lesson === id)
      const standing = own.standings.find(({ lesson }) => lesson === id)
      if (standing) return [renderStandingTags(standing), ' ', standing.points]
      return has(own.excused)
        ? tag('plain', 'excused')
        : has(own.missing)
          ? html`<span class="soft">not submitted</span>`
          : tag('warn', 'no grade')
    }
    const cells = results.lessons.map(({ id }): Part => [cellOf(id), renderPlaceTag(places[id])])
    const share = outOf === 0 && results.totals ? '–' : percent(points / (outOf || 1))
    const total = own.standings.length === 0 ? ['–', '–'] : [`${points} of ${outOf}`, share]
    return html`<tr><th scope="row">${linkTo(own.name)}</th>${[...cells, ...total].map((cell) => html`<td class="n">${cell}</td>`)}</tr>`
  })
  return html`<section><h2>Grades</h2>${table('Grades', ['Learner', ...results.lessons.map(({ title }): [string] => [title]), ['Total'], ['Percent']], rows)}</section>`
}

function mistakesOf(results: Results): Part {
  const rows = commonMistakes(results.standings).map(
    ({ lesson, title, hint, learners }) =>
      html`<tr><td class="n">${learners.length}</td><td>${title}<small>${renderInlineCode(hint)}</small></td><td>${getLessonTitle(results, lesson)}</td><td>${linksTo(learners)}</td></tr>`,
  )
  const show = (some: readonly Part[]): Html =>
    table('Most common mistakes', [['Learners'], 'Failed check', 'Lesson', 'Who'], some)
  return rows.length > 0 && html`<section><h2>Most common mistakes</h2>${folded(rows, 5, show)}</section>`
}

function placesOf(results: Results): Part {
  const rows = (results.places ?? []).map(({ lesson, name, learners }) => {
    const place = name === null ? 'Not located' : name === '' ? 'Outside any function' : html`<code>${name}</code>`
    const who = learners.map(({ learner, located }) => {
      const lines = located.map(({ file, from }) => `${file}:${from}`).join(', ')
      return html`${linkTo(learner)}${lines !== '' && html` <span class="soft">(${lines})</span>`}`
    })
    return html`<tr><td class="n">${learners.length}</td><td>${place}</td><td>${getLessonTitle(results, lesson)}</td><td>${folded(who, 4, (some) => joinHtml(some, ', '))}</td></tr>`
  })
  const show = (some: readonly Part[]): Html =>
    table('Where learners went wrong', [['Learners'], 'Place', 'Lesson', 'Who'], some)
  return (
    rows.length > 0 &&
    html`<section><h2>Where learners went wrong</h2>
<p class="soft">Changing the code in this place makes the learner’s failed checks pass. Functions are named as in the model solution.</p>${folded(rows, 5, show)}</section>`
  )
}

function similarOf(results: Results): Part {
  const rows = results.similar.map(
    (
      pair,
    ) => html`<tr><td>${joinHtml(pair.learners.map(linkTo), ' and ')}</td><td>${getLessonTitle(results, pair.lesson)}</td>
<td class="n">${pair.share}%</td><td class="n"><a href="${pairFile(pair)}">Compare</a></td></tr>`,
  )
  const show = (some: readonly Part[]): Html =>
    table('Similar submissions', ['Learners', 'Lesson', ['In common'], ['Code']], some)
  return (
    rows.length > 0 &&
    html`<section><h2>Similar submissions</h2>
<p class="soft">These pairs share code that is neither part of the lesson nor common in the class. Compare them before you draw a conclusion.</p>${folded(rows, 5, show)}</section>`
  )
}

function missingOf(results: Results): Part {
  const items = [...Map.groupBy(results.missing, ({ lesson }) => lesson)].map(
    ([lesson, own]) =>
      html`<b>${getLessonTitle(results, lesson)}:</b> ${joinHtml(
        own.map(({ learner }) => linkTo(learner)),
        ', ',
      )}`,
  )
  return items.length > 0 && html`<section><h2>Not submitted</h2>${listOf(items)}</section>`
}

const notesOf = ({ notes, unused }: Results): Part => [
  notes.length > 0 && html`<section><h2>Notes</h2>${listOf(notes)}</section>`,
  unused.length > 0 &&
    html`<section><h2>Files that were not used</h2>${listOf(unused.map(({ place, why }) => `${place}: ${why}.`))}</section>`,
]
