import type { Files } from '../../../contract/files.ts'
import { clockText } from '../../../views/reducers/units.ts'
import { scaleShifts } from './chart.ts'
import type { FileDiffs, PostMortem } from './schemas.ts'
import { impactText, listResponse, listVersions, originText, outcomeText, QUESTIONS } from './wording.ts'

/** [IP5] A post-mortem for a repository: its text, and its chart beside it. `addressOf` completes a link's path. */
export function writePostMortemFiles(postMortem: PostMortem, addressOf: (path: string) => string): Files {
  const name = `${new Date(postMortem.ended).toISOString().slice(0, 10)}-${postMortem.id.slice(0, 6)}`
  return {
    [`post-mortems/${name}.md`]: writeText(postMortem, `${name}.svg`, addressOf),
    [`post-mortems/${name}.svg`]: drawChart(postMortem),
  }
}

/** The fence is longer than any run of backticks in the code. */
function fenced(language: string, code: string): string {
  const fence = '`'.repeat((code.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length + 1), 3))
  return `${fence}${language}\n${code.trimEnd()}\n${fence}`
}

const diffBlocks = (files: FileDiffs): string[] =>
  files.map(({ path, lines }) =>
    fenced(
      'diff',
      [`--- ${path}`, ...lines.map(({ sign, text }) => (sign === '⋯' ? `@@ ${text} @@` : sign + text))].join('\n'),
    ),
  )

/** Texts quote what services have said. Outside their `code`, none of that may become a tag, a link or a new line. */
const plain = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/(`[^`]*`)|[<[\\]/g, (found, code?: string) => code ?? `\\${found}`)

const section = (heading: string, blocks: string[]): string[] => (blocks.length > 0 ? [`## ${heading}`, ...blocks] : [])

function writeText(postMortem: PostMortem, chart: string, addressOf: (path: string) => string): string {
  const { cause, project, symptom, moments, explanation, change, repair, tests, words, replay } = postMortem
  const own = (key: keyof typeof words) => section(QUESTIONS[key], words[key].trim() === '' ? [] : [words[key].trim()])
  const blocks = [
    `# Post-mortem: ${plain(cause.name)}`,
    `${plain(project)}. ${originText(postMortem)}`,
    ...section('Impact', [
      plain(impactText(postMortem)),
      `> ${plain(symptom.text)}`,
      `![Customers over time](${chart})`,
    ]),
    ...section('Timeline', [
      'The incident, in virtual time:',
      moments.map(({ t, text }) => `- ${clockText(t)}: ${plain(text)}`).join('\n'),
      'The response, in real time:',
      listResponse(postMortem)
        .map(({ when, text }) => `- ${when}: ${text}`)
        .join('\n'),
      ...(replay === '' ? [] : [`[Replay the incident](${addressOf(replay)})`]),
    ]),
    ...section('Root cause', [plain(`${explanation} It came with “${change.title}”:`), ...diffBlocks(change.diff)]),
    ...own('summary'),
    ...section('Repair', diffBlocks(repair)),
    ...section('Regression test', tests === '' ? [] : [fenced('python', tests)]),
    ...own('prevention'),
  ]
  return `${blocks.join('\n\n')}\n`
}

const ROW = 56

function drawChart(postMortem: PostMortem): string {
  const versions = listVersions(postMortem)
  const { x } = scaleShifts(versions.map(({ outcome }) => outcome))
  const rows = versions.map(({ name, outcome }, i) => {
    const base = (i + 1) * ROW - 6
    const marks = outcome.customers.map(({ t, isHurt }) => {
      const [height, colour] = isHurt ? [26, '#b3261e'] : [10, '#14705a']
      return `<rect x="${(6.4 * x(t) - 1.5).toFixed(1)}" y="${base - height}" width="3" height="${height}" fill="${colour}"/>`
    })
    return `<text x="8" y="${base - 32}">${name}: ${outcomeText(outcome)}</text>${marks.join('')}`
  })
  return `<svg xmlns="http://www.w3.org/2000/svg" width="640" height="${versions.length * ROW}" font-family="sans-serif" font-size="13">
<rect width="100%" height="100%" fill="#fff"/>
${rows.join('\n')}
</svg>
`
}
