import createMarkdownIt, { type MarkdownIt } from 'markdown-it'
import type { ProseSection } from '../../contract/lesson.ts'
import type { Cue } from '../../contract/lesson-script.ts'
import type { LessonStep, Prediction } from '../../contract/lesson-steps.ts'
import { useChoices } from './quiz-options.ts'
import { useContainers } from './markdown-containers.ts'
import { useDirectives } from './directives.ts'
import type { MarkdownExtras } from './markdown-extras.ts'
import { renderFence } from './code-fences.ts'
import { checkInvariants, useInvariants } from './invariants.ts'
import { readPredictions } from './predictions.ts'
import type { ProseOptions } from './prose-options.ts'
import { checkProse } from './prose-problems.ts'
import { readScript } from './script.ts'
import { splitIntoSections } from './sections.ts'
import { readSteps } from './steps.ts'
import { useScrollingTables } from './tables.ts'
import { useTabs } from './tabs.ts'
import { useUnbrokenUnits } from './unbroken-units.ts'

export interface Prose {
  prose: ProseSection[]
  steps: LessonStep[]
  predictions: Prediction[]
  script: Cue[]
}

/**
 * A lesson's prose as safe HTML, in sections. What the page can rely on:
 *
 * - `html: false`: a tag in the source is shown as text, so nothing but these elements comes out.
 * - A section is an h2 and what follows; the heading itself is `title`, not part of `html`. Text before the first h2 is a
 *   section of its own, titled as the lesson. Ids are unique slugs of the titles.
 * - Live links: <a href="#" data-panel|data-fault|data-request|data-kubectl|data-file [data-name] [data-line]>, see links.ts.
 * - Code: <figure class="code"> with a <figcaption> linking the file where the fence names one, and <pre class="shiki">
 *   whose tokens carry --shiki-light and --shiki-dark.
 * - Containers: <div class="callout callout-tip|warning|exercise|invariants" role="note"> with <p class="callout-title">, and
 *   <details class="hint|directions">. An exercise that ticks itself has data-step, and an <i class="tick"> in its title.
 * - Figures: <figure data-figure> with only a <figcaption>, see figures.ts.
 * - Questions and predictions: a callout with role="group" and a .choice for each answer, with its explanation in .why. A question's are <details>;
 *   a prediction's have a link <a data-predict data-choice>.
 */
export function renderProse(body: string, options: ProseOptions): Prose {
  const md = createMarkdown(options.extras)
  const tokens = md.parse(body, {})
  const sections = splitIntoSections(tokens, options.title)
  checkProse(tokens, body, sections, options)
  checkInvariants(tokens, options)
  const [steps, predictions] = [readSteps(tokens, options), readPredictions(tokens, options)]
  const prose = sections.map(({ tokens: own, ...names }) => {
    let html: string | undefined
    // Rendered on first use. Running a lesson does not need it, and highlighting the code takes longer than everything
    // else.
    return {
      ...names,
      get html() {
        return (html ??= md.renderer.render(own, md.options, {}))
      },
    }
  })
  return { prose, steps, predictions, script: readScript(tokens, options) }
}

export function createMarkdown(extras: MarkdownExtras): MarkdownIt {
  const md = createMarkdownIt({ html: false, linkify: false, typographer: false })
  // The default rejects file: and others. rewriteLink checks a lesson's links instead, and allows less.
  md.validateLink = (url) => !/^(javascript|vbscript|data):/i.test(url.trim())
  useContainers(md)
  useDirectives(md)
  useChoices(md)
  useInvariants(md)
  useTabs(md)
  if (extras.footnotes) useFootnotes(md, extras.footnotes)
  md.renderer.rules.fence = (tokens, i) => renderFence(tokens[i]!, md.utils, extras)
  useScrollingTables(md)
  useUnbrokenUnits(md)
  return md
}

/** Adds footnotes. They are at the end of the text, without a line above them. */
function useFootnotes(md: MarkdownIt, footnotes: NonNullable<MarkdownExtras['footnotes']>): void {
  footnotes(md)
  md.renderer.rules['footnote_block_open'] = () => '<div class="footnotes" role="doc-endnotes"><ol>\n'
  md.renderer.rules['footnote_block_close'] = () => '</ol></div>\n'
}
