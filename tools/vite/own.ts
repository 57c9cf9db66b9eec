import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { ROOT } from '../../src/node/system/paths.ts'

/**
 * Loads a module of src/ by its address, so that Node itself runs it. It can then find files beside its own, which is
 * impossible in Vite's bundle of the configuration.
 */
export const own = async <T>(file: string): Promise<T> =>
  (await import(/* @vite-ignore */ pathToFileURL(path.join(ROOT, file)).href)) as T
