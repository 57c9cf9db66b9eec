/**
 * How the hosts in docs/teaching/DEPLOY.md behave by default. Besides the sources named below, the handling of `.html`
 * follows the measurements in github.com/slorber/trailing-slash-guide.
 */
export interface HostRules {
  name: string
  /** The site's path. */
  base: string
  /** The language of the host's recipe for headers in DEPLOY.md. */
  recipe?: 'text' | 'json' | 'nginx' | 'caddyfile'
  /** Whether publishing leaves a file out, given the names of all. */
  drops?(name: string, all: readonly string[]): boolean
  limits?: { files: number; fileBytes: number }
  /** Whether `/page` serves page.html as well, or is also where `/page.html` redirects to. */
  prettyUrls?: 'served' | 'redirected'
  /** Without a 404.html, index.html stands in for every missing file. */
  assumesSinglePageApp?: boolean
  cacheControl?: string
}

const REVALIDATE = 'public, max-age=0, must-revalidate'

/** Published from a branch. Source: GitHub's "About GitHub Pages and Jekyll". */
export const GITHUB_PAGES: HostRules = {
  name: 'GitHub Pages',
  base: '/my-course/',
  drops: (name, all) => !all.includes('.nojekyll') && /(^|\/)[_.#]|~(\/|$)|^(node_modules|vendor)\//.test(name),
  prettyUrls: 'served',
  cacheControl: 'max-age=600',
}

/** Sources: Cloudflare's "Serving Pages" and "Direct Upload", and Wrangler's pages/validate.ts. */
export const CLOUDFLARE_PAGES: HostRules = {
  name: 'Cloudflare Pages',
  base: '/',
  recipe: 'text',
  drops: (name) => /^(functions\/|_worker\.js$)|(^|\/)node_modules\//.test(name),
  limits: { files: 20_000, fileBytes: 25 * 1024 * 1024 },
  prettyUrls: 'redirected',
  assumesSinglePageApp: true,
  cacheControl: REVALIDATE,
}

export const HOSTS: readonly HostRules[] = [
  GITHUB_PAGES,
  CLOUDFLARE_PAGES,
  {
    // Its command skips hidden files, and refuses # and ? in a name (utils/deploy/util.ts).
    name: 'Netlify',
    base: '/',
    recipe: 'text',
    drops: (name) => /(^|\/)\.|[#?]/.test(name),
    prettyUrls: 'served',
    cacheControl: REVALIDATE,
  },
  {
    // Sources: Vercel's "Limits", and getVercelIgnore in its client.
    name: 'Vercel',
    base: '/',
    recipe: 'json',
    drops: (name) => /(^|\/)(node_modules|__pycache__|\.?venv|\.cache|\.(git|npm|docker)ignore)(\/|$)/.test(name),
    limits: { files: 15_000, fileBytes: 100e6 },
    cacheControl: REVALIDATE,
  },
  { name: 'nginx', base: '/', recipe: 'nginx' },
  { name: 'Caddy', base: '/', recipe: 'caddyfile' },
]
