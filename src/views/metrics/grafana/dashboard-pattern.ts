import { compile } from '../../../protocols/re2/regexp.ts'

/** Returns the text of a pattern's first match: its group `value`, or else its first group, or else all of it. */
type Find = (text: string) => string | undefined

/**
 * [R2] Compiles `/pattern/flags`, or a bare pattern. Grafana uses JavaScript's engine, which some patterns keep busy for
 * ever, and a dashboard may come from a stranger's link. So that engine gets only simple patterns, and RE2 the others.
 * Throws if the pattern is invalid, or if it is neither simple nor known to RE2.
 */
export function compileDashboardPattern(written: string): Find {
  const [, source = written, given = ''] = /^\/(.*)\/([a-z]*)$/s.exec(written) ?? []
  if (isSimple(source)) {
    const pattern = new RegExp(source, given.replace(/[^imsu]/g, ''))
    return (text) => {
      const found = pattern.exec(text)
      return found?.groups?.['value'] ?? found?.[1] ?? found?.[0]
    }
  }
  const flags = given.replace(/[^ims]/g, '')
  const pattern = compile(flags === '' ? source : `(?${flags})${source}`)
  return (text) => {
    const found = pattern.find(text)
    return found?.named.find(([name]) => name === 'value')?.[1] || found?.groups[1] || found?.groups[0]
  }
}

/** Whether a pattern leaves few choices to go back to. This admits the usual ways to exclude a word: `^((?!a|b).)*$`. */
function isSimple(source: string): boolean {
  if (source.length > 1000) return false
  const bare = source
    .replace(/\\.|\[(?:\\.|[^\]\\])*\]/gs, 'a')
    .replace(/\(\?<?[=!][^()*+?{]*\)/g, '')
    .replaceAll('(?', '(')
  const count = (marks: RegExp): number => bare.match(marks)?.length ?? 0
  return /\)[*+{]/.test(bare) ? count(/[*+?{|]/g) === 1 : count(/[*+?{]/g) <= 2 && count(/\|/g) <= 8
}
