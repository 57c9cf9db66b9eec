import { truncateAtLine } from './excerpt.ts'

export interface Report {
  lesson: { id: string; title: string; course?: string }
  /** The title of the section that the report is about. */
  section: string
  words: string
  /** A link that replays the learner's run; '' if there is none. */
  run: string
  browser: string
}

const titleOf = ({ lesson, section }: Report): string => `${lesson.title}: ${section}`

export const reportText = ({ lesson, section, words, run, browser }: Report): string =>
  [
    ...(lesson.course === undefined ? [] : [`Course: ${lesson.course}`]),
    `Lesson: ${lesson.title} (${lesson.id})`,
    `Section: ${section}`,
    `\n${words.trim() || '(What is wrong or unclear?)'}\n`,
    ...(run === '' ? [] : [`My run, with my changed files, the seed and what I did to the lab:\n${run}\n`]),
    `Browser: ${browser}`,
  ].join('\n')

/** The maximum length of addresses: for mail programs on Windows, and for most web servers. */
const MAX_URL_LENGTH = { mail: 2000, web: 7000 }

interface Sending {
  /** Opens the mail program or an issue tracker's form, with the report filled in; null if the course names none. */
  address: string | null
  /** The report is too long for an address, so it must be attached as a file. */
  isAttached: boolean
}

/**
 * Returns where to send a report, from `reports` in lessons/course.yaml. A web address can contain {title} and {text}
 * as placeholders. Without them, the parameters are `title` and `body`, as on GitHub.
 */
export function resolveReportTarget(reports: string | undefined, report: Report): Sending {
  if (reports === undefined) return { address: null, isAttached: false }
  const isMail = reports.startsWith('mailto:')
  const withText = (text: string): string => {
    const [title, body] = [titleOf(report), text].map(encodeURIComponent) as [string, string]
    if (reports.includes('{title}') || reports.includes('{text}'))
      return reports.replace('{title}', () => title).replace('{text}', () => body)
    return `${reports}${reports.includes('?') ? '&' : '?'}${isMail ? 'subject' : 'title'}=${title}&body=${body}`
  }
  const whole = withText(reportText(report))
  if (whole.length <= (isMail ? MAX_URL_LENGTH.mail : MAX_URL_LENGTH.web)) return { address: whole, isAttached: false }
  return {
    address: withText(
      `${truncateAtLine(report.words.trim(), 500)}\n\nThe run is in report.txt, which this page has saved: please attach it.`,
    ),
    isAttached: true,
  }
}
