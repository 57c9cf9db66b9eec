import { escapeHtml } from '../../../lib/escape-html.ts'
import { languageAttributes } from '../../../lib/language-attributes.ts'
import type { Lesson, LessonCard } from '../../../contract/lesson.ts'
import type { Settings } from '../../shared/stores/settings.ts'
import brand from '../../shared/Brand.module.css'
import { MARK } from '../../shared/brand-mark.ts'
import { placeText } from '../../course/lesson-position.ts'
import { getPathName } from '../../course/path-name.ts'
import header from '../../workbench/Header.module.css'
import { isTextFolded, tabletTextShare, textShare } from '../../workbench/layout.ts'
import { PHONE_MEDIA_QUERY, TABLET_MEDIA_QUERY } from '../../shared/phone.ts'
import pane from '../../workbench/Pane.module.css'
import prose from '../../design/Prose.module.css'
import { textHtml } from '../text/text-html.ts'
import styles from '../../workbench/Page.module.css'

/** The reader's settings that affect how a text looks. */
export type TextSettings = Pick<Settings, 'layout' | 'folded' | 'reading' | 'tabs'> &
  Partial<Pick<Settings, 'path' | 'corePath'>>

export interface CourseOutline {
  title: string
  cards: readonly LessonCard[]
}

/** Returns a lesson's page with only its title and its text. */
export function pageHtml(lesson: Lesson, { title, cards }: CourseOutline, settings: TextSettings): string {
  const isPhone = window.matchMedia(PHONE_MEDIA_QUERY).matches
  const isFolded = !isPhone && isTextFolded(settings)
  const text = `
<div class="${pane.scroll}" tabindex="-1" data-scrolls${isFolded ? ' hidden' : ''}>
  <article class="${prose.prose}" tabindex="-1" aria-label="Lesson text" data-print>
    <h2 class="visually-hidden" tabindex="-1"${languageAttributes(lesson.language)}>${escapeHtml(lesson.title)}</h2>
    <div>${textHtml(lesson)}</div>
  </article>
</div>`
  return `
<div class="${styles.page}">
  <header class="${header.header}">
    ${brandHtml(escapeHtml(title || 'Faultline'), isPhone || window.matchMedia(TABLET_MEDIA_QUERY).matches)}
    ${titleHtml(lesson, placeText(cards, lesson.id, getPathName(cards, settings)))}
  </header>
  <main class="${styles.early}" aria-busy="true">${isPhone ? text : inPanes(text, settings)}</main>
</div>`
}

const brandHtml = (name: string, isCompact: boolean): string => `
<a href="#/" class="${brand.brand}" aria-label="${name}, course index">
  <svg width="20" height="20" viewBox="0 0 20 20" fill="none" stroke="currentColor" aria-hidden="true" data-logo>
    <path class="${brand.line}" d="${MARK.line}" /><path class="${brand.fault}" d="${MARK.fault}" />
  </svg>
  <span class="${brand.name}${isCompact ? ' visually-hidden' : ''}">${name}</span>
</a>`

function titleHtml({ part, title, language }: Lesson, place: string): string {
  return `
<div class="${header.crumbs}">
  <span class="${header.part}"${languageAttributes(part.language)}>${part.order > 0 ? `${part.order} ` : ''}${escapeHtml(part.title)}</span>
  <span class="${header.slash}" aria-hidden="true">/</span>
  <h1 class="${header.title}" title="${escapeHtml(title)}"${languageAttributes(language)}>${escapeHtml(title)}</h1>
  ${place && `<span class="${header.place}">${place}</span>`}
</div>`
}

/** Reserves space for the code and the lab beside the text. */
function inPanes(text: string, settings: TextSettings): string {
  const isTablet = window.matchMedia(TABLET_MEDIA_QUERY).matches
  const share = isTablet ? tabletTextShare(settings) : textShare(settings, window.innerWidth)
  return `<div class="${pane.pane}" style="flex: ${share} 1 0">${text}</div><i class="${styles.line}"></i><div style="flex: ${100 - share} 1 0"></div>`
}
