import { bundlePrograms } from '../bundle-programs.ts'
import type { BundledLibraries } from '../notices/libraries.ts'

/** Bundles the package's JavaScript with its dependencies, so that nothing else has to be installed. */
export const bundleHost = (folder: string): Promise<BundledLibraries> =>
  bundlePrograms(folder, {
    // The command, the sandbox's process and the sandbox's thread.
    entries: {
      main: 'src/cli/host-package/main.ts',
      child: 'src/node/sandbox/engine.ts',
      worker: 'src/runtime/node/worker.ts',
    },
    // The sandbox's parts are in other places in the package.
    instead: { 'src/node/sandbox/places.ts': 'src/cli/host-package/places.ts' },
    target: 'node20',
  })
