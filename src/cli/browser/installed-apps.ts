import os from 'node:os'
import path from 'node:path'

/** Returns where macOS or Windows may have a program: installed for all users, or for this one. */
export function installedApps(onMac: string, onWindows: string): string[] {
  if (process.platform === 'darwin')
    return ['/', os.homedir()].map((folder) => path.join(folder, 'Applications', onMac))
  return ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA']
    .flatMap((name) => process.env[name] ?? [])
    .map((folder) => path.join(folder, onWindows))
}
