import { escapeHtml } from '../../../lib/escape-html.ts'
import { languageAttributes } from '../../../lib/language-attributes.ts'
import type { Lesson, ProseSection } from '../../../contract/lesson.ts'
import styles from '../../design/Prose.module.css'
import './print.css'

const all = <T>(list: readonly T[], html: (one: T) => string): string => list.map(html).join('')

/**
 * Returns a lesson's text below its title. Its sections were made from the authors' Markdown at build time, and contain
 * nothing from learners.
 */
export function textHtml({ title, summary, minutes, objectives, prose, sources, language }: Lesson): string {
  const own = languageAttributes(language)
  const aims = `<p class="${styles.minutes}">About ${minutes} minutes. You will be able to:</p><ul${own}>${all(objectives, (objective) => `<li>${escapeHtml(objective)}</li>`)}</ul>`
  const links = all(
    sources,
    (source) =>
      `<li><a href="${escapeHtml(source.url)}" target="_blank" rel="noreferrer">${escapeHtml(source.title)}</a></li>`,
  )
  return [
    `<header class="${styles.facts}"><p class="${styles.summary}"${own}>${escapeHtml(summary)}</p>${objectives.length > 0 ? aims : ''}</header>`,
    // Text before the first heading has the lesson's title.
    sectionsHtml(prose, title),
    sources.length > 0 ? `<footer class="${styles.sources}"><h2>Sources</h2><ul${own}>${links}</ul></footer>` : '',
  ].join('')
}

export const sectionsHtml = (sections: readonly ProseSection[], untitled: string): string =>
  sections
    .map(({ id, formerId, title, html, language }, i) => {
      const name = escapeHtml(id)
      const target = `id="${name}"${formerId ? ` data-former-id="${escapeHtml(formerId)}"` : ''} tabindex="-1"`
      const own = languageAttributes(language)
      if (i === 0 && title === untitled) return `<section ${target}${own}><div>${html}</div></section>`
      return `<section aria-labelledby="${name}"${own}><h2 ${target}>${escapeHtml(title)}</h2><div>${html}</div></section>`
    })
    .join('')
