/** The origins of frames in a WebContainer: the service's own, and those of a container's pages. */
const CONTAINERS =
  'https://stackblitz.com https://*.stackblitz.com https://*.webcontainer.io https://*.webcontainer-api.io https://*.staticblitz.com'
const OWN_FRAMES = 'frame-src about:'

/** Returns the page for hosts that add the headers for cross-origin isolation: isolated.html. */
export function isolatedPage(page: string): string {
  if (!page.includes(OWN_FRAMES))
    throw new Error(`index.html has no ${OWN_FRAMES}: its copy for WebContainers needs the frames that they have`)
  return page.replace(OWN_FRAMES, `${OWN_FRAMES} ${CONTAINERS}`)
}
