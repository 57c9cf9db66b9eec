import { spawn } from 'node:child_process'

/** The command that opens an address in the user's browser, by platform. Windows' `start` would cut it at an &. */
const OPENERS: Record<string, string[]> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
  linux: ['xdg-open'],
}

/** Opens an address in the user's browser, if there is one. The address has also been printed. */
export function openInBrowser(address: string, platform: string = process.platform): void {
  const [command, ...args] = OPENERS[platform] ?? []
  if (command === undefined) return
  const opened = spawn(command, [...args, address], { stdio: 'ignore', detached: true })
  // On a machine without a desktop there is no such command, which is not an error.
  opened.on('error', () => {})
  opened.unref()
}
