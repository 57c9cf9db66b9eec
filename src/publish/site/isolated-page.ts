import { escapeHtml } from '../../lib/escape-html.ts'

/** The origins of frames in a WebContainer: the service's own, and those of a container's pages. */
const CONTAINERS =
  'https://stackblitz.com https://*.stackblitz.com https://*.webcontainer.io https://*.webcontainer-api.io https://*.staticblitz.com'
const OWN_FRAMES = 'frame-src about:'

/** The page reads these tags, and the build takes each from a variable, because it keeps no edit of its own files. */
const ACCOUNT = {
  'webcontainer-api-key': 'FAULTLINE_WEBCONTAINER_API_KEY',
  'webcontainer-client-id': 'FAULTLINE_WEBCONTAINER_CLIENT_ID',
}

/** Returns the tags that name the site's account for WebContainers; '' if it has none. */
export const webContainerTags = (env: NodeJS.ProcessEnv = process.env): string =>
  Object.entries(ACCOUNT)
    .map(([name, variable]) => (env[variable] ? `<meta name="${name}" content="${escapeHtml(env[variable])}">` : ''))
    .join('')

/** Returns the page for hosts that add the headers for cross-origin isolation: isolated.html. */
export function isolatedPage(page: string, tags = webContainerTags()): string {
  if (!page.includes(OWN_FRAMES))
    throw new Error(`index.html has no ${OWN_FRAMES}: its copy for WebContainers needs the frames that they have`)
  return page.replace(OWN_FRAMES, `${OWN_FRAMES} ${CONTAINERS}`).replace('</head>', (end) => tags + end)
}
