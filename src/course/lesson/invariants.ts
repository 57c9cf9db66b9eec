import type { MarkdownIt, Token } from 'markdown-it'
import { formatCodeList } from '../../lab/problems.ts'
import type { StepOptions } from './steps.ts'

/** An item of the list in ::: invariants. `line` is counted from 0 in the text. */
interface Invariant {
  line: number
  checks: string[]
}

const invariantsOf = ({ meta }: Token): Invariant[] => meta!['invariants'] as Invariant[]

/** The names may go on in further lines. */
const CHECK_LINE = /\n[ \t]*checks? ?:(.*(?:\n[ \t]*`?test_\p{ID_Continue}+`?(?:,.*)?(?=\n|$))*)/giu

/** Removes each item's `check:` lines before the text is read as Markdown, and stores them in the container's `meta`. */
export function useInvariants(md: MarkdownIt): void {
  md.core.ruler.after('block', 'invariants', ({ tokens }) => {
    let open: Token | undefined
    for (const token of tokens) {
      if (token.type === 'container_invariants_open') open = Object.assign(token, { meta: { invariants: [] } })
      if (token.type === 'container_invariants_close') open = undefined
      if (open === undefined) continue
      const invariants = invariantsOf(open)
      if (token.type === 'list_item_open' && token.level === open.level + 2)
        invariants.push({ line: token.map![0], checks: [] })
      if (token.type !== 'inline' || invariants.length === 0) continue
      token.content = `\n${token.content}`
        .replace(CHECK_LINE, (_, names: string) => {
          invariants.at(-1)!.checks.push(...(names.match(/[^\s,`]+/g) ?? []))
          return ''
        })
        .slice(1)
    }
  })
}

/** [D12] Reports each invariant that no check enforces. */
export function checkInvariants(tokens: Token[], { file, line: first, conditions, problems }: StepOptions): void {
  const help = `Below each item of the list, write \`check: NAME\`. The lesson's checks: ${formatCodeList(conditions.checks)}.`
  const report = (line: number, message: string): void =>
    void problems.push({ file, line: first + line, key: 'check', message, help })
  for (const token of tokens.filter(({ type }) => type === 'container_invariants_open')) {
    const invariants = invariantsOf(token)
    if (invariants.length === 0) report(token.map![0], '`::: invariants` has no list')
    for (const { line, checks } of invariants) {
      if (checks.length === 0) report(line, 'this invariant names no check')
      for (const name of checks) if (!conditions.checks.includes(name)) report(line, `there is no check ${name}`)
    }
  }
}
