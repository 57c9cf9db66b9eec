import { escapeHtml } from '../../lib/escape-html.ts'

/** Returns the HTML that shows a link's lab inside another page. */
export const embedCode = (link: string, name: string): string =>
  `<iframe src="${escapeHtml(link.replace('#/run/', '#/embed/'))}" title="${escapeHtml(name)}" width="100%" height="600" loading="lazy" style="border: 1px solid #8886; border-radius: 8px"></iframe>`
