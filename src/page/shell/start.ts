/**
 * The page's entry point. If the address names a lesson, its text appears before the rest of the page runs. The rest is
 * fetched meanwhile (tools/vite/preload-lesson.ts).
 */
import '@fontsource-variable/inter/wght.css'
import '@fontsource-variable/jetbrains-mono/wght.css'
import '../design/tokens.css'
import '../design/base.css'
import { cards, loadLesson, title } from 'virtual:lessons'
import { readJson, SETTINGS_KEY } from '../shared/stores/storage/storage.ts'
import type { TextSettings } from '../lesson/early/early-page-html.ts'
import { endEarlyText, isEarlyTextShown, showEarlyText } from '../lesson/early/early-text.ts'

const lessonIn = (hash: string) => /^#\/lesson\/([^/]+\/[^/?]+)\/?(.*)/.exec(hash)

async function showText(id: string, heading: string): Promise<void> {
  const lesson = await loadLesson(id)
  // Which variant the learner has is known only later.
  if (lesson.variants) throw new Error('the text differs between learners')
  if (lessonIn(location.hash)?.[1] !== id) return
  const settings = {
    layout: {},
    folded: {},
    reading: {},
    tabs: [],
    ...(readJson(SETTINGS_KEY) as Partial<TextSettings> | undefined),
  }
  showEarlyText(lesson, { title, cards }, settings, decodeURI(heading))
  addEventListener('hashchange', () => {
    if (!isEarlyTextShown(lessonIn(location.hash)?.[1] ?? '')) endEarlyText()
  })
  // Browsers draw no frames for a page in the background.
  if (!document.hidden)
    await new Promise<void>((resolve) => {
      requestAnimationFrame(() => setTimeout(resolve))
    })
}

const [, id, heading = ''] = lessonIn(location.hash) ?? []
const isReadFirst = id !== undefined && location.search === '' && cards.some((card) => card.id === id)
// This fails on settings of another version, or if the lesson does not load. The full page handles both.
const isRead = isReadFirst ? showText(id, heading).catch(() => void endEarlyText()) : Promise.resolve()
// Not awaited here, because the page's code imports parts of this file's chunk. React runs in a separate task, so that
// a phone can scroll in between.
void isRead.then(() => import('react-dom/client')).then(() => import('./main.tsx'))
