import type { MarkdownIt, Token } from 'markdown-it'
import { extractDirectives, type Directive } from './directives.ts'
import { hashToUnitFloat } from '../../lib/random.ts'

/** An item of the list in ::: question or ::: predict. */
export interface Choice {
  /** The item as written. */
  text: string
  /** Marked with [x]. */
  isRight: boolean
  when: Directive[]
  isExplained: boolean
  /** Counted from 0 in the text. */
  line: number
}

export const getQuizChoices = ({ meta }: Token): Choice[] => (meta as { choices?: Choice[] } | null)?.choices ?? []

/** The attribute with the number of a prediction in its lesson. */
export const PREDICTION_ATTRIBUTE = 'data-prediction'

/**
 * Turns the list in a question or prediction into answers. The first paragraph of an item is the answer, and the rest
 * explains it. This happens before the items are read as Markdown, so that their marks and conditions never appear in
 * the text.
 */
export function useChoices(md: MarkdownIt): void {
  md.core.ruler.after('directives', 'choices', (state) => {
    const html = (content: string): Token => Object.assign(new state.Token('html_block', '', 0), { content })
    const read: Token[] = []
    let predictions = 0
    for (let i = 0; i < state.tokens.length; i++) {
      const open = state.tokens[i]!
      read.push(open)
      if (open.type !== 'container_question_open' && open.type !== 'container_predict_open') continue
      const end = endOf(state.tokens, i)
      const prediction = open.type === 'container_predict_open' ? String(predictions++) : null
      if (prediction !== null) open.attrSet(PREDICTION_ATTRIBUTE, prediction)
      read.push(...withAnswers(state.tokens.slice(i + 1, end), open, prediction, html))
      i = end - 1
    }
    state.tokens = read
  })
}

/** The index of the token that closes this one. */
function endOf(tokens: Token[], from: number): number {
  for (let i = from + 1; i < tokens.length; i++)
    if (tokens[i]!.nesting === -1 && tokens[i]!.level === tokens[from]!.level) return i
  return -1
}

/** Shuffling takes quadratic time. */
const MAX_SHUFFLED = 50

function withAnswers(
  inside: Token[],
  open: Token,
  prediction: string | null,
  html: (content: string) => Token,
): Token[] {
  const choices: Choice[] = []
  const read: (Token | Choice)[] = []
  const tokensOf = new Map<Choice, Token[]>()
  let isNumbered = false
  for (let i = 0; i < inside.length; i++) {
    const token = inside[i]!
    if (/^(bullet|ordered)_list/.test(token.type) && token.level === open.level + 1) {
      isNumbered ||= token.type === 'ordered_list_open'
      continue
    }
    if (token.type !== 'list_item_open' || token.level !== open.level + 2) {
      read.push(token)
      continue
    }
    const end = endOf(inside, i)
    const item = inside.slice(i + 1, end)
    const { choice, answer, why } = readItem(item, token)
    const [before, between, after] =
      prediction === null
        ? questionHtml(choice.isRight)
        : [
            `<div class="choice"><a href="#" data-predict="${prediction}" data-choice="${choices.length}">`,
            '</a><div class="why">',
            '</div></div>\n',
          ]
    tokensOf.set(choice, [html(before!), ...answer, html(between!), ...why, html(after!)])
    read.push(choice)
    choices.push(choice)
    i = end
  }
  open.meta = { ...(open.meta as object | null), choices }
  const shown = prediction === null && !isNumbered && choices.length <= MAX_SHUFFLED ? shuffled(choices) : [...choices]
  return read.flatMap((one) => ('isRight' in one ? tokensOf.get(shown.shift()!)! : one))
}

/** An answer that refers to the others, such as "Both" or "None of the above". */
const REFERS_TO_OTHERS = /^\W*(both|neither)\W*$|\b(all|none|both|neither|either|any) of (the above|these)\b/i

/**
 * [D2] Authors tend to write the right answer last. The order depends only on the answers' text, so that a question
 * looks the same on every visit and for everyone in a class.
 */
function shuffled(choices: readonly Choice[]): Choice[] {
  const all = choices.map(({ text }) => text).join('\n')
  const rank = (choice: Choice, i: number): number =>
    REFERS_TO_OTHERS.test(choice.text) ? 1 + i : hashToUnitFloat(0, all, i)
  return choices
    .map((choice, i) => ({ choice, rank: rank(choice, i) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ choice }) => choice)
}

/** An opened answer shows whether it is right, and why, without a script. */
const questionHtml = (isRight: boolean): string[] => [
  `<details class="choice"${isRight ? ' data-right' : ''}><summary>`,
  `</summary><div class="why"><b>${isRight ? 'Right.' : 'No.'}</b>\n`,
  '</div></details>\n',
]

function readItem(item: Token[], { map }: Token): { choice: Choice; answer: Token[]; why: Token[] } {
  const [paragraph, inline] = item
  const choice: Choice = { text: '', isRight: false, when: [], isExplained: item.length > 3, line: map![0] }
  if (paragraph?.type !== 'paragraph_open' || inline === undefined) return { choice, answer: [], why: item }
  const lines = inline.content.split('\n')
  const at = lines.findIndex((line) => /^when ?:/i.test(line.trim()))
  const answer = at < 0 ? lines : lines.slice(0, at)
  choice.isRight = /^\[[xX]\] /.test(answer[0]!)
  inline.content = choice.text = answer.join('\n').replace(/^\[[ xX]\] +/, '')
  if (at < 0) return { choice, answer: [inline], why: item.slice(3) }
  // The text below the conditions explains the answer, with or without an empty line in between.
  const rest = Object.assign(Object.create(Object.getPrototypeOf(inline) as object) as Token, inline, {
    content: lines.slice(at).join('\n'),
    map: [inline.map![0] + at, inline.map![1]],
    children: [],
  })
  choice.when = extractDirectives(rest, ['when'])
  const explains =
    rest.content.trim() === ''
      ? []
      : [Object.assign(paragraph, { hidden: false }), rest, Object.assign(item[2]!, { hidden: false })]
  choice.isExplained ||= explains.length > 0
  return { choice, answer: [inline], why: [...explains, ...item.slice(3)] }
}
