import type { Token } from 'markdown-it'
import type { Act, Cue, TextLink } from '../../contract/lesson-script.ts'
import { splitWords } from '../../lib/shell-split.ts'
import { applyMeanwhile, readActs } from './acts.ts'
import { getDirectives } from './directives.ts'
import { readFigure, type FigureOptions } from './figures.ts'
import { getHandActions } from './links.ts'
import { STEP_ATTRIBUTE } from './markdown-containers.ts'
import { getQuizChoices } from './quiz-options.ts'
import { WrongCondition } from './step-conditions.ts'
import type { StepOptions } from './steps.ts'

const KINDS = ['request', 'fault', 'kubectl', 'panel', 'file'] as const
/** The boxes that a learner may skip, so that no step can depend on their links. */
const ASIDE = /^(container_(hint|tip|warning|question|predict)|footnote_block)_(open|close)$/

/** [D60] Lists what a learner does who follows a text from top to bottom. Its links must have been rewritten. */
export function readScript(tokens: Token[], options: StepOptions & FigureOptions): Cue[] {
  const reader = new ScriptReader(options)
  let figures = 0
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'container_figure_open') reader.cues.push(...readFigure(tokens, at, figures++, options))
    reader.read(token)
  }
  return reader.cues
}

class ScriptReader {
  readonly cues: Cue[] = []
  readonly #options: StepOptions
  readonly #links = new Map<string, number>()
  /** For each open exercise, the cue that ends it, if it is a step. */
  readonly #ends: (Cue | undefined)[] = []
  #steps = 0
  #predictions = 0
  #asides = 0
  #line = 0
  #lastAct: Act | undefined

  constructor(options: StepOptions) {
    this.#options = options
  }

  read(token: Token): void {
    // A table's cells have no line of their own.
    if (token.map) this.#line = this.#options.line + token.map[0]
    if (ASIDE.test(token.type)) this.#asides += token.nesting
    if (token.type === 'inline') this.#readParagraph(token.children ?? [])
    if (token.type === 'container_predict_open') this.#readPrediction(token)
    if (token.type === 'container_exercise_open') this.#openExercise(token)
    const end = token.type === 'container_exercise_close' ? this.#ends.pop() : undefined
    if (end !== undefined) this.cues.push(end)
  }

  #openExercise(token: Token): void {
    if (token.attrGet(STEP_ATTRIBUTE) === null) return void this.#ends.push(undefined)
    const [step, line] = [this.#steps++, this.#line]
    const lines = getDirectives(token).flatMap((one) => (one.name === 'when' ? this.#options.line + one.line : []))
    this.cues.push({ is: 'step', step, line })
    this.#ends.push({ is: 'end of step', step, line, lines })
  }

  #readPrediction(token: Token): void {
    const answers = getQuizChoices(token).map(({ line, isRight }) => ({
      line: this.#options.line + line,
      isMarked: isRight,
    }))
    this.cues.push({ is: 'prediction', prediction: this.#predictions++, line: this.#line, answers })
  }

  #readParagraph(children: Token[]): void {
    for (const [i, child] of children.entries()) {
      if (child.type === 'softbreak' || child.type === 'hardbreak') this.#line++
      if (child.type === 'strong_open' && wordsFrom(children, i) === 'Run again') this.#add([{ do: 'run' }])
      if (child.type !== 'link_open') continue
      const byHand = getHandActions(child)
      if (byHand === undefined) this.#readLink(child, wordsFrom(children, i))
      else this.#readHandActions(byHand)
    }
  }

  #readLink(token: Token, words: string): void {
    const kind = KINDS.find((one) => token.attrGet(`data-${one}`) !== null)
    if (kind === undefined) return
    const target = String(token.attrGet(`data-${kind}`))
    const nth = this.#links.get(`${kind}:${target}`) ?? 0
    this.#links.set(`${kind}:${target}`, nth + 1)
    const [name, line] = [token.attrGet('data-name'), token.attrGet('data-line')]
    const place = name ? { name: String(name) } : line ? { line: Number(line) } : {}
    const link = { kind, target, nth, words, ...place }
    this.#add(this.#actsOf(link), link)
  }

  #actsOf({ kind, target }: TextLink): Act[] {
    const { requests, faults } = this.#options.conditions
    if (kind === 'request') return [{ do: 'send', request: requests.find(({ name }) => name === target)! }]
    if (kind === 'fault') return [{ do: 'toggle', fault: faults.find(({ name }) => name === target)! }]
    return kind === 'kubectl' ? [{ do: 'kubectl', args: splitWords(target).words.slice(1) }] : []
  }

  #readHandActions(text: string): void {
    const { file, conditions, problems } = this.#options
    try {
      if (this.#asides > 0)
        throw new WrongCondition(
          'a do: link has no effect in a box that learners may skip',
          'Move it to the text or to an exercise.',
        )
      this.#add(applyMeanwhile(readActs(text, conditions), this.#lastAct))
    } catch (error) {
      if (!(error instanceof WrongCondition)) throw error
      // Without a lab, no service is known. That is already reported.
      if (conditions.services.length > 0)
        problems.push({ file, line: this.#line, key: '', message: error.message, help: error.help })
    }
  }

  #add(written: Act[], link?: TextLink): void {
    const acts = this.#asides > 0 ? [] : written
    this.#lastAct = acts.at(-1) ?? this.#lastAct
    if (link || acts.length > 0) this.cues.push({ is: 'action', line: this.#line, acts, ...(link && { link }) })
  }
}

/** Returns the text between an opening token and its end. Code keeps its backticks. */
function wordsFrom(children: Token[], open: number): string {
  const end = children[open]!.type.replace('_open', '_close')
  let words = ''
  for (let i = open + 1; i < children.length && children[i]!.type !== end; i++) {
    const { type, content } = children[i]!
    words += type === 'code_inline' ? `\`${content}\`` : type === 'softbreak' ? ' ' : content
  }
  return words
}
