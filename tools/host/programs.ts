/** The package's programs: the command, the sandbox's process and the sandbox's thread. */
export const ENTRIES = {
  main: 'src/cli/host-package/main.ts',
  child: 'src/node/sandbox/engine.ts',
  worker: 'src/runtime/node/worker.ts',
}

/** The sandbox's parts are in other places in the package. */
export const INSTEAD = { 'src/node/sandbox/places.ts': 'src/cli/host-package/places.ts' }
