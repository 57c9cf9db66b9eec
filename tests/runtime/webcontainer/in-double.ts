import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Environment } from '../../../src/runtime/webcontainer/environment.ts'
import {
  createWebContainerRuntime,
  type WebContainerOptions,
  type WebContainerRuntime,
} from '../../../src/runtime/webcontainer/index.ts'
import type { FileSource, HostFiles } from '../../../src/runtime/webcontainer/files.ts'
import { siteFiles } from '../../../src/runtime/webcontainer/site-files.ts'
import { serve, type RunningServer } from '../../../src/publish/site/serve.ts'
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

/** A site with the host's package, built from the present sources. The first files are downloaded only once. */
export interface PackedHost extends FileSource {
  folder: string
  /** Returns the same site, as a new tab would see it. */
  inNewTab(): Promise<FileSource>
  remove(): Promise<void>
}

export async function packHost(): Promise<PackedHost> {
  const site = mkdtempSync(path.join(tmpdir(), 'faultline-package-'))
  const folder = path.join(site, 'host')
  await addHost(folder)
  const servers: RunningServer[] = []
  const inNewTab = async (): Promise<FileSource> => {
    // A page keeps the first manifest that it gets from an address, so each tab has an address of its own.
    const server = await serve({ root: [site, path.dirname(IMAGE)], port: 0, base: `site-${servers.length}` })
    servers.push(server)
    return siteFiles(new URL(server.url))
  }
  const source = await inNewTab()
  let files: Promise<HostFiles> | undefined
  return {
    ...source,
    hostFiles: () => (files ??= source.hostFiles()),
    folder,
    inNewTab,
    async remove() {
      await Promise.all(servers.map((server) => server.close()))
      rmSync(site, { recursive: true, force: true })
    },
  }
}

/** For a start that never gets as far as the host. */
export const NO_FILES: FileSource = { hostFiles: async () => ({}), sandboxFile: async () => new Uint8Array() }

export const runtimeInDouble = (
  { api }: ReturnType<typeof createDouble>,
  files: FileSource,
  options: Partial<WebContainerOptions> = {},
): WebContainerRuntime => createWebContainerRuntime({ ...files, api, environment: isolated, ...options })
