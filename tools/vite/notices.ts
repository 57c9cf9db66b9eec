import type { Plugin } from 'vite'
import { NOTICES_FILE } from '../../src/lib/manual.ts'
import type { BundledLibraries } from '../notices/libraries.ts'
import { noticesText, type Notice } from '../notices/notice.ts'
import { apiPageNotices, editorNotices, sandboxNotices } from '../notices/parts.ts'

const HOST: Notice = {
  name: 'faultline-host',
  texts: [`If this site has a folder host, the notices of its libraries are in host/${NOTICES_FILE}.`],
}

/** Writes a site's licence notices, once the page and all its workers are bundled. */
export function notices(libraries: BundledLibraries): Plugin {
  return {
    name: 'faultline:notices',
    generateBundle: {
      order: 'post',
      handler() {
        const all = [...libraries.notices(), ...apiPageNotices(), ...sandboxNotices(), ...editorNotices(), HOST]
        this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: noticesText(all) })
      },
    },
  }
}
