import type { MarkdownIt, Token } from 'markdown-it'

/**
 * In ::: tabs, each heading starts a tab. The tabs are radio buttons, so the browser switches them. The page remembers
 * the choice by `data-tab` (src/page/lesson/text/tabs.ts).
 */
export function useTabs(md: MarkdownIt): void {
  md.core.ruler.after('inline', 'tabs', (state) => {
    const html = (content: string): Token => Object.assign(new state.Token('html_block', '', 0), { content })
    const read: Token[] = []
    let [groups, open, tabs] = [0, null as Token | null, 0]
    for (let i = 0; i < state.tokens.length; i++) {
      const token = state.tokens[i]!
      if (token.type === 'container_tabs_open') [groups, open, tabs] = [groups + 1, token, 0]
      if (open !== null && token.type === 'heading_open' && token.level === open.level + 1) {
        const name = state.tokens[i + 1]!.content
        const id = `tabs-${groups}-${++tabs}`
        const shown = md.utils.escapeHtml(name)
        if (tabs > 1) read.push(html('</div>\n'))
        read.push(
          html(
            `<input type="radio" name="tabs-${groups}" id="${id}" data-tab="${shown}"${tabs === 1 ? ' checked' : ''}><label for="${id}">${shown}</label><div class="tab">\n`,
          ),
        )
        i += 2
        continue
      }
      if (open !== null && token.type === 'container_tabs_close') {
        if (tabs > 0) read.push(html('</div>\n'))
        open.meta = { ...(open.meta as object | null), tabs }
        open = null
      }
      read.push(token)
    }
    state.tokens = read
  })
}

export const countTabs = ({ meta }: Token): number => (meta as { tabs?: number } | null)?.tabs ?? 0
