import type { Platform } from './tables.ts'

/** Canvas and Moodle depart from the standard in their own ways. Each has a fixed address for its access tokens. */
export function identifyProduct({ token_url }: Platform): 'canvas' | 'moodle' | 'other' {
  const { pathname } = new URL(token_url)
  if (pathname === '/login/oauth2/token') return 'canvas'
  return pathname.endsWith('/mod/lti/token.php') ? 'moodle' : 'other'
}
