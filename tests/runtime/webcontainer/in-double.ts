import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Environment } from '../../../src/runtime/webcontainer/environment.ts'
import {
  createWebContainerRuntime,
  type WebContainerOptions,
  type WebContainerRuntime,
} from '../../../src/runtime/webcontainer/index.ts'
import type { HostFiles } from '../../../src/runtime/webcontainer/project.ts'
import { downloadHostFiles } from '../../../src/runtime/webcontainer/site-files.ts'
import { serve } from '../../../src/publish/site/serve.ts'
import { addHost } from '../../../tools/host/package.ts'
import { IMAGE } from '../../../src/node/system/paths.ts'
import type { createDouble } from './double.ts'

/** An environment in which a WebContainer can start. */
export const isolated: Environment = {
  crossOriginIsolated: true,
  hasSharedMemory: true,
  hasWebAssembly: true,
  hasServiceWorker: true,
  hasJspi: true,
  embedderPolicy: async () => 'credentialless',
  isLocalhost: true,
  hasApiKey: false,
  reach: async () => {},
}

/** A site with the host's package, built from the present sources. */
export interface PackedHost {
  folder: string
  /** Downloads the package from that site, with the page's own code. */
  download(): Promise<HostFiles>
  /** The same, but only once for all containers. */
  files(): Promise<HostFiles>
  remove(): void
}

export async function packHost(): Promise<PackedHost> {
  const site = mkdtempSync(path.join(tmpdir(), 'faultline-package-'))
  const folder = path.join(site, 'host')
  await addHost(folder)
  let downloads = 0
  const download = async (): Promise<HostFiles> => {
    // A page keeps the first manifest that it gets from an address, so each download has an address of its own.
    const server = await serve({ root: [site, path.dirname(IMAGE)], port: 0, base: `site-${++downloads}` })
    return downloadHostFiles(new URL(server.url)).finally(() => server.close())
  }
  let files: Promise<HostFiles> | undefined
  return {
    folder,
    download,
    files: () => (files ??= download()),
    remove: () => rmSync(site, { recursive: true, force: true }),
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
    ...options,
  })
