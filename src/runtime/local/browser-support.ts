import { RuntimeUnavailable } from '../../contract/runtime-unavailable.ts'
import { versionAdvice, type Device } from './browser-versions.ts'

type Scope = Partial<Pick<typeof globalThis, 'WebAssembly' | 'Worker' | 'Promise'>> & { navigator?: Device }

/**
 * The features that the page's sandbox needs, and their purpose. The newest is JSPI: a browser with it has all others,
 * unless a setting disables them.
 */
const NEEDS: readonly (readonly [name: string, purpose: string, isThere: (scope: Scope) => boolean])[] = [
  ['WebAssembly', 'which Python runs in', ({ WebAssembly }) => typeof WebAssembly === 'object'],
  ['workers', 'which run labs in the background', ({ Worker }) => typeof Worker === 'function'],
  [
    'promise integration for WebAssembly (JSPI)',
    'which lets Python code pause and resume',
    ({ WebAssembly }) => WebAssembly !== undefined && 'Suspending' in WebAssembly,
  ],
  [
    '`Promise.withResolvers`',
    'which the sandbox uses',
    ({ Promise }) => Promise !== undefined && 'withResolvers' in Promise,
  ],
]

/**
 * Why this browser cannot run labs in the page; null if it can. The function checks each feature, and loads
 * nothing. The browser's name affects only the advice.
 */
export function checkBrowserSupport(scope: Scope): RuntimeUnavailable | null {
  const need = NEEDS.find(([, , isThere]) => !isThere(scope))
  return need === undefined
    ? null
    : new RuntimeUnavailable(
        'unsupported',
        `The browser lacks ${need[0]}, ${need[1]}.`,
        `You can still read and edit. ${versionAdvice(scope.navigator)} Labs can also run on your computer.`,
      )
}
