import type { SimilarityMatch } from '../similarity.ts'
import { classPage } from './class.ts'
import { renderCodeListing, normaliseCodeLine } from './code-listing.ts'
import { html, page } from './html.ts'
import { learnerPage } from './learner.ts'
import { byLearner, learnerFile, pairFile, getLessonTitle, type Report } from './report.ts'

/** The results for the instructor, by their path in the results folder. */
export function reportPages(report: Report): Record<string, string> {
  return Object.fromEntries([
    ['index.html', classPage(report)],
    ...byLearner(report.results).map((own) => [learnerFile(own.name), learnerPage(report, own, false)]),
    ...report.results.similar.map((pair) => [pairFile(pair), pairPage(report, pair)]),
  ])
}

/** [GR7] Two similar submissions side by side, with the learners' own lines that both have. */
function pairPage(report: Report, { lesson, learners, share }: SimilarityMatch): string {
  const { results, look } = report
  const code = learners.map(
    (name) =>
      report.codeOf(results.standings.find((one) => one.learner === name && one.lesson === lesson)!.best!.key).listings,
  )
  const shapes = code.map(
    (listings) =>
      new Set(listings.flatMap(({ lines }) => lines.filter(({ isChanged }) => isChanged).map(normaliseCodeLine))),
  )
  const sides = learners.map((name, i) => {
    const figures = code[i]!.map((listing) =>
      renderCodeListing(listing, (line) =>
        !line.isChanged
          ? ''
          : normaliseCodeLine(line) !== '' && shapes[1 - i]!.has(normaliseCodeLine(line))
            ? 'shared'
            : 'changed',
      ),
    )
    return html`<section><h2><a href="../${learnerFile(name)}">${name}</a></h2>${figures}</section>`
  })
  return page(
    look,
    learners.join(' and '),
    html`<h1>${share}% in common</h1>
<p class="soft">${getLessonTitle(results, lesson)}. Lines marked = are in both submissions, apart from names, strings and comments. Lines marked + are in only one. The rest is the starter.</p>
<div class="columns">${sides}</div>`,
    '../index.html',
  )
}
