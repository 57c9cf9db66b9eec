import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { socketLine } from '../../../src/runtime/remote/index.ts'
import type { Environment } from '../../../src/runtime/webcontainer/environment.ts'
import {
  createWebContainerRuntime,
  type WebContainerOptions,
  type WebContainerRuntime,
} from '../../../src/runtime/webcontainer/index.ts'
import type { ContainerFacts } from '../../../src/runtime/webcontainer/probe.ts'
import type { HostFiles } from '../../../src/runtime/webcontainer/project.ts'
import { hostFilesFrom } from '../../../src/runtime/webcontainer/site-files.ts'
import { serve } from '../../../src/cli/site/serve.ts'
import { addHost } from '../../../tools/host/package.ts'
import { IMAGE } from '../../../src/cli/system/paths.ts'
import type { createDouble } from './double.ts'

/** An environment in which a WebContainer can start. */
export const isolated: Environment = {
  crossOriginIsolated: true,
  hasSharedMemory: true,
  hasWebAssembly: true,
  hasServiceWorker: true,
  embedderPolicy: async () => 'credentialless',
  isLocalhost: true,
  hasApiKey: false,
  reach: async () => {},
  // Node has no frames, so this reads the message that the page would post.
  visit: async (url) => JSON.parse(/\{.*\}/.exec(await (await fetch(url)).text())![0]) as ContainerFacts,
}

/** A site with the host's package, built from the present sources. */
export interface PackedHost {
  folder: string
  /** Downloads the package from that site, with the page's own code. */
  files(): Promise<HostFiles>
  remove(): Promise<void>
}

export async function packHost(): Promise<PackedHost> {
  const site = mkdtempSync(path.join(tmpdir(), 'faultline-package-'))
  const folder = path.join(site, 'host')
  await addHost(folder)
  const server = await serve({ root: [site, path.dirname(IMAGE)], port: 0 })
  return {
    folder,
    files: () => hostFilesFrom(new URL(server.url)),
    async remove() {
      await server.close()
      rmSync(site, { recursive: true, force: true })
    },
  }
}

export const runtimeInDouble = (
  double: ReturnType<typeof createDouble>,
  host: PackedHost,
  options: Partial<WebContainerOptions> & Pick<WebContainerOptions, 'project'>,
): WebContainerRuntime =>
  createWebContainerRuntime({
    api: double.api,
    environment: isolated,
    hostFiles: host.files,
    line: (url, token) => socketLine(`${url.replace('http', 'ws')}/?token=${token}`),
    ...options,
  })
