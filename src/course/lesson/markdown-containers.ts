import createMarkdownIt, { type MarkdownIt, type Token } from 'markdown-it'
import container from 'markdown-it-container'
import { FIGURE_ATTRIBUTE } from '../../contract/figure.ts'
import { PREDICTION_ATTRIBUTE } from './quiz-options.ts'

/** The containers, ::: NAME [title] ... :::, with the default title of each. */
export const CONTAINERS: Record<string, string> = {
  tip: 'Tip',
  warning: 'Watch out',
  exercise: 'Your turn',
  hint: 'Hint',
  directions: 'Directions',
  question: 'Question',
  predict: 'What will happen?',
  tabs: 'Choose one',
  invariants: 'What must always hold',
  figure: 'Figure',
}

/** Titles may contain code and emphasis, but no links. */
const titles = createMarkdownIt('zero').enable(['backticks', 'emphasis'])

export function useContainers(md: MarkdownIt): void {
  for (const [name, title] of Object.entries(CONTAINERS)) {
    md.use(container, name, {
      render: (tokens: Token[], i: number) => {
        const token = tokens[i]!
        if (token.nesting !== 1) return CLOSINGS[name] ?? '</div>\n'
        const shown = titles.renderInline(readContainerTitle(token, name, title))
        if (name === 'predict') return prediction(String(token.attrGet(PREDICTION_ATTRIBUTE)), shown)
        if (name === 'figure') return figure(token, shown)
        return name === 'exercise' ? exercise(token, shown) : opening(name, shown)
      },
    })
  }
}

/** The attribute with the id of an exercise that is ticked off automatically. */
export const STEP_ATTRIBUTE = 'data-step'
/** The attribute with the layout that an exercise asks for. */
export const LAYOUT_ATTRIBUTE = 'data-layout'
/** The page keeps room for the buttons of such a step, so that the text does not move when they arrive. */
export const CODING_ATTRIBUTE = 'data-coding'

/** The text after the container's name, which is its title. */
export const readContainerTitle = ({ info }: Token, name: string, otherwise = CONTAINERS[name]!): string =>
  info.trim().slice(name.length).trim() || otherwise

/** src/page/lesson/Predictions.tsx shows there what the lab did. */
const CLOSINGS: Record<string, string> = {
  hint: '</details>\n',
  directions: '</details>\n',
  figure: '</figure>\n',
  predict: '<div class="outcome" role="status"></div></div>\n',
}
const prediction = (number: string, title: string): string =>
  `<div class="callout callout-predict" role="group" ${PREDICTION_ATTRIBUTE}="${number}"><p class="callout-title">${title}</p>\n`

/** src/page/lesson/Figures.tsx draws it. A figure with a mistake has no id. */
function figure(token: Token, caption: string): string {
  const id = token.attrGet(FIGURE_ATTRIBUTE)
  return `<figure${id === null ? '' : ` ${FIGURE_ATTRIBUTE}="${id}"`}><figcaption>${caption}</figcaption>\n`
}

/** src/page/lesson/StepTicks.tsx ticks the exercise. */
function exercise(token: Token, title: string): string {
  const attributes = [STEP_ATTRIBUTE, LAYOUT_ATTRIBUTE, CODING_ATTRIBUTE].flatMap((name) =>
    token.attrGet(name) === null ? [] : ` ${name}="${token.attrGet(name)}"`,
  )
  const tick = token.attrGet(STEP_ATTRIBUTE) === null ? '' : '<i class="tick" role="img" aria-label="To do"></i>'
  return `<div class="callout callout-exercise" role="note"${attributes.join('')}><p class="callout-title">${tick}${title}</p>\n`
}

function opening(name: string, title: string): string {
  // These are folded until the learner opens them.
  if (name === 'hint' || name === 'directions') {
    const own = title === CONTAINERS[name] ? '' : ` ${title}`
    return `<details class="${name}"><summary><span class="hint-label">${CONTAINERS[name]}</span>${own}</summary>\n`
  }
  if (name === 'tabs') return `<div class="tabs" role="group" aria-label="${title.replace(/<[^>]*>/g, '')}">\n`
  return `<div class="callout callout-${name}" role="${name === 'question' ? 'group' : 'note'}"><p class="callout-title">${title}</p>\n`
}
