import os from 'node:os'
import path from 'node:path'

/** Debian 13's WebKitGTK with all its libraries, as install.ts unpacks it. Every checkout of this user shares it. */
export const UNPACKED = path.join(
  process.env['XDG_CACHE_HOME'] || path.join(os.homedir(), '.cache'),
  'faultline-webkit',
)

/** Returns the arguments with which bubblewrap runs a program that sees the /usr and /etc of `root` as its own. */
export const inside = (root: string): string[] => [
  ...['usr', 'etc'].flatMap((folder) => ['--bind', path.join(root, folder), `/${folder}`]),
  ...['bin', 'lib', 'lib64'].flatMap((folder) => ['--symlink', `usr/${folder}`, `/${folder}`]),
  ...['/etc/hosts', '/etc/passwd', '/sys'].flatMap((file) => ['--ro-bind', file, file]),
  // The display's socket is in /tmp.
  ...['/tmp', os.tmpdir()].flatMap((folder) => ['--bind', folder, folder]),
  ...['--dev', '/dev', '--proc', '/proc', '--die-with-parent'],
]
