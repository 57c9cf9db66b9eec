import type { AppStores } from '../../shared/stores/app-stores.ts'
import { groupByPart } from '../lesson-position.ts'
import { findPositionOnPath } from '../next-lesson.ts'
import { getPathName } from '../path-name.ts'
import type { Command, PageActions } from '../../shared/command.ts'
import type { Lesson } from '../../../contract/lesson.ts'

/** Commands that open the lessons before and after this one. */
export function courseCommands(app: AppStores, { lesson }: { lesson: Lesson }, page: PageActions): Command[] {
  const name = getPathName(app.cards, app.settings.getState())
  const place = findPositionOnPath(app.cards, lesson.id, app.progress.getState().byLesson, name)
  if (place === null) return []
  return [
    {
      id: 'next-lesson',
      title: 'Next lesson',
      group: 'Go to',
      keys: 'Alt+Shift+]',
      enabled: place.next !== undefined,
      run: () => page.goTo(`/lesson/${place.next!.id}`),
    },
    {
      id: 'previous-lesson',
      title: 'Previous lesson',
      group: 'Go to',
      keys: 'Alt+Shift+[',
      enabled: place.previous !== undefined,
      run: () => page.goTo(`/lesson/${place.previous!.id}`),
    },
  ]
}

/** Commands that open the other pages, and every lesson except `current`. */
export function navigationCommands(
  { cards }: Pick<AppStores, 'cards'>,
  goTo: PageActions['goTo'],
  current = '',
): Command[] {
  const to = (id: string, title: string, path: string): Command => ({
    id,
    title,
    group: 'Go to',
    paletteOnly: true,
    run: () => goTo(path),
  })
  return [
    ...(cards.some(({ daily }) => daily) ? [to('today', 'Incident of the day', '/today')] : []),
    to('playground', 'Playground', '/playground'),
    to('write', 'Write a lesson', '/write'),
    to('progress', 'Your progress', '/progress'),
    to('certificate', 'Your certificate', '/certificate'),
    to('verify', 'Verify a certificate', '/verify'),
    to('self-test', 'Test this browser', '/self-test'),
    to('glossary', 'Glossary', '/glossary'),
    to('manual', 'Manual', '/manual'),
    ...groupByPart(cards).map(({ id, order, title }) => to(`part:${id}`, `Part ${order}: ${title}`, `/part/${id}`)),
    ...cards
      .filter(({ id }) => id !== current)
      .map(({ id, part, title }) => to(`lesson:${id}`, `${part.order} ${part.title} / ${title}`, `/lesson/${id}`)),
  ]
}
