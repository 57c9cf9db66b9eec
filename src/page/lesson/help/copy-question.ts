import { logKey, type LessonStores } from '../../lab/index.ts'
import { tryCopy } from '../../shared/clipboard.ts'
import type { CheckSummary } from '../../shared/stores/progress/check-summary.ts'
import { publishedOf } from '../../lab/stores/lesson-stores.ts'
import { textWithoutSecrets } from '../../shared/secrets/stores/files.ts'
import { saveAs, toast } from '../../design/index.ts'
import { assistantText } from './assistant-text.ts'

/** Copies a question for an assistant about a failed check to the clipboard. */
export async function copyQuestion(check: CheckSummary, stores: LessonStores): Promise<void> {
  const { lesson, workspace, checks } = stores
  const { files } = workspace.getState()
  const { id, seed } = check.shown
  const log = checks.getState().logs.get(logKey(id, seed)) ?? null
  const question = assistantText({ lesson, task: taskOf(lesson.prose), files, check, log })
  const text = textWithoutSecrets(question, files, publishedOf(stores))
  if (await tryCopy(text))
    return toast('Copied: the task, your code, the failed check and what happened. Paste it into your assistant.')
  saveAs('question.md', text, 'text/markdown')
  toast('The clipboard is not available, so the question is saved as question.md.')
}

/** Returns the sections with exercises, without hints and answers. */
function taskOf(prose: readonly { title: string; html: string }[]): string {
  const sections = prose.map(({ title, html }) => ({
    title,
    body: new DOMParser().parseFromString(html, 'text/html').body,
  }))
  return sections
    .filter(({ body }) => body.querySelector('.callout-exercise') !== null)
    .map(({ title, body }) => {
      for (const left of body.querySelectorAll('details, [popover], .callout-question, .callout-predict, button.copy'))
        left.remove()
      return `## ${title}\n\n${body.textContent
        .replace(/[ \t]+/g, ' ')
        .replace(/\n\s*\n+/g, '\n\n')
        .trim()}`
    })
    .join('\n\n')
}
