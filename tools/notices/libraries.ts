import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'
import { ROOT } from '../../src/node/system/paths.ts'
import { declaredTexts, isNoticeFile, type Notice } from './notice.ts'

interface PackageJson {
  name: string
  version: string
  license?: string
  author?: string | { name: string }
  repository?: string | { url: string }
}

/** Returns the notice of the npm package in this folder. */
export function libraryNotice(folder: string): Notice {
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8')
  const { name, version, license, author, repository } = JSON.parse(read('package.json')) as PackageJson
  const files = fs
    .readdirSync(folder, { withFileTypes: true })
    .filter((one) => one.isFile())
    .map((one) => one.name)
    .sort()
  const texts = files.filter(isNoticeFile).map(read)
  if (texts.length === 0) {
    const copyrights = (files.includes('README.md') && read('README.md').match(/^Copyright .*/gm)) || []
    texts.push(...copyrights, ...declaredTexts(name, license, typeof author === 'object' ? author.name : author))
  }
  return { name: `${name} ${version}`, source: typeof repository === 'object' ? repository.url : repository, texts }
}

const PACKAGE_FOLDER = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/

/**
 * Records the npm packages whose code, styles or fonts end up in one or more bundles. Vite's `build.license` covers
 * one bundle at a time, and accepts a package without a notice.
 */
export class BundledLibraries {
  readonly #folders = new Set<string>()

  plugin(): Plugin {
    return {
      name: 'faultline:bundled-libraries',
      generateBundle: (_options, bundle) => {
        for (const file of Object.values(bundle)) {
          for (const source of file.type === 'chunk' ? file.moduleIds : file.originalFileNames) {
            const folder = PACKAGE_FOLDER.exec(source.replace('\0', '').replaceAll('\\', '/'))?.[0]
            if (folder !== undefined) this.#folders.add(path.resolve(ROOT, folder))
          }
        }
      },
    }
  }

  notices(): Notice[] {
    return [...this.#folders].sort().map(libraryNotice)
  }
}
