import type { Plugin } from 'vite'

const COPY = '?classic'

/**
 * Gives the full zod a copy of its own in the page. Only lazily loaded code imports it, but it shares its core with
 * zod/mini. A module goes into a single chunk, so all of the core that either one uses would load with the first page.
 */
export function separateZod(): Plugin {
  return {
    name: 'faultline:separate-zod',
    apply: (config, { command }) => command === 'build' && config.mode !== 'test',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^(zod$|\.)/ },
      async handler(id, importer) {
        if (id !== 'zod' && !importer?.endsWith(COPY)) return null
        const resolved = await this.resolve(id, importer?.replace(COPY, ''))
        return resolved && { ...resolved, id: resolved.id + COPY }
      },
    },
  }
}
