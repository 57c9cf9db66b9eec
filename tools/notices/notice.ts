import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'

/** What has to accompany the copies of one component. */
export interface Notice {
  name: string
  /** Where its source code is, which licences such as the MPL require. */
  source?: string | undefined
  texts: string[]
}

const TEXTS = path.join(ROOT, 'tools/notices/texts')

export const isNoticeFile = (name: string): boolean =>
  /^(licen[cs]e|copying|copyright|notice|third.?party.?(notice|licen))/i.test(name) &&
  !/\.([cm]?[jt]s|pyc?)$/.test(name)

/** Reads a text that is kept here because the component's own package lacks it. */
export const keptText = (name: string): string => fs.readFileSync(path.join(TEXTS, `${name}.txt`), 'utf8')

/** Returns the texts for a package that only names its licence. */
export function declaredTexts(name: string, licence: string | undefined, author: string | undefined): string[] {
  if (!fs.readdirSync(TEXTS).includes(`${licence}.txt`)) {
    throw new Error(
      `${name} would be shipped without a licence notice. It has no licence file, and ` +
        (licence
          ? `tools/notices/texts has no ${licence}.txt. Add that text.`
          : 'names no licence. Use another package.'),
    )
  }
  return [`By ${author ?? `the authors of ${name}`}, under the licence ${licence}.`, keptText(licence!)]
}

const RULE = '='.repeat(80)
const INTRODUCTION = `Licence notices

Faultline contains the components below. Keep this file with every copy that you pass on.
Python packages that a course adds have their notices in their own archives, in the .dist-info folder.`

/** Returns the content of a notices file. A text that several components share is printed once. */
export function noticesText(notices: Notice[]): string {
  const own = { name: 'Faultline', texts: [fs.readFileSync(path.join(ROOT, 'LICENSE'), 'utf8')] }
  const others = [...new Map(notices.map((notice) => [notice.name, notice])).values()]
  const printedFor = new Map<string, string>()
  const entry = ({ name, source, texts }: Notice): string => {
    const bodies = texts.map((text) => {
      const words = text.trim().replace(/\s+/g, ' ')
      const first = printedFor.get(words)
      if (first !== undefined) return `"${words.slice(0, 50)} ...": see the full text under ${first}, above.`
      printedFor.set(words, name)
      return text.replaceAll('\r\n', '\n').trimEnd()
    })
    return [`${RULE}\n${name}${source ? `\nSource: ${source}` : ''}\n${RULE}`, ...bodies].join('\n\n')
  }
  const entries = [own, ...others.sort((a, b) => a.name.localeCompare(b.name, 'en'))].map(entry)
  // The byte order mark is for hosts that serve text without naming its encoding.
  return `\uFEFF${[INTRODUCTION, ...entries].join('\n\n')}\n`
}
