import type { FolderPicker } from '../stores/ports.ts'

export function folderPicker(page: Window, newId: () => string): FolderPicker {
  // `faultline open` puts the token into the page's address.
  const token = new URLSearchParams(page.location.search).get('folder') || null
  return {
    served:
      token === null
        ? null
        : async () => (await import('./browser/served.ts')).servedFolder(page.document.baseURI, token),
    pick:
      'showDirectoryPicker' in page
        ? async () => (await import('./browser/folder-picker.ts')).pickFolder(page, newId)
        : null,
    last: async () =>
      'showDirectoryPicker' in page ? (await import('./browser/folder-picker.ts')).lastFolder() : null,
    firstFiles: async () => (await import('./default-template.ts')).loadDefaultTemplate(),
  }
}
