import { auth, configureAPIKey, WebContainer } from '@webcontainer/api'
import type { ImageManifest } from '../../process/image.ts'
import { downloadImage } from '../../runtime/local/whole-image.ts'
import { pageEnvironment } from '../../runtime/webcontainer/environment.ts'
import { createWebContainerRuntime, type WebContainerRuntime } from '../../runtime/webcontainer/index.ts'
import type { HostFiles } from '../../runtime/webcontainer/project.ts'
import { account } from './web-container-account.ts'

/** The Node project for every WebContainer: it runs the host, which receives each lab from the page. */
const PROJECT = { 'package.json': '{"name": "lab", "private": true, "scripts": {"start": "faultline-host ."}}' }

export async function createPageWebContainer(base: URL): Promise<WebContainerRuntime> {
  // Signing in must come before the first boot.
  ;(await account)?.signIn()
  return createWebContainerRuntime({
    api: { WebContainer, auth, configureAPIKey },
    environment: pageEnvironment(),
    project: PROJECT,
    hostFiles: () => hostFilesFrom(base),
  })
}

/** Returns the host's programs from host/, and the sandbox image that the page uses anyway. */
async function hostFilesFrom(base: URL): Promise<HostFiles> {
  const names = (await (await get(new URL('host/files.json', base))).json()) as string[]
  const manifest = (await (await get(new URL('sandbox/manifest.json', base))).json()) as ImageManifest
  const [programs, parts] = await Promise.all([
    Promise.all(names.map(async (name) => [name, await (await get(new URL(`host/${name}`, base))).text()] as const)),
    downloadImage(new URL('sandbox/', base).href, manifest),
  ])
  return {
    ...Object.fromEntries(programs),
    ...Object.fromEntries([...parts].map(([path, bytes]) => [`sandbox/${path}`, bytes])),
    'sandbox/manifest.json': JSON.stringify(manifest),
  }
}

async function get(url: URL): Promise<Response> {
  const response = await fetch(url)
  if (!response.ok) throw new Error(`${url.pathname} answered ${response.status}`)
  return response
}
