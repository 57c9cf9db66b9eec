import fs from 'node:fs'
import path from 'node:path'

/** The environment that a program of a project finds, as in its container. */
export interface Surroundings {
  /** A folder for temporary files. */
  folder: string
  /** The content of /etc/hosts. */
  hosts: string
  /** The folders of this machine that the program sees at other paths, such as /app and its volumes. */
  mounts: Record<string, string>
  cwd: string
}

/**
 * Gives the program its own root: this machine's, with other files in a few places. It uses user and mount namespaces,
 * which need no privileges on most Linux systems. The program replaces the shell, so that signals reach it.
 */
const SCRIPT = `set -e
root=$1 mounts=$2 cwd=$3; shift 3
mount -t tmpfs root "$root"
for one in /*; do
  if [ -L "$one" ]; then cp -P "$one" "$root$one"
  elif [ -d "$one" ]; then mkdir "$root$one"; mount --rbind "$one" "$root$one"
  else touch "$root$one"; mount --bind "$one" "$root$one"; fi
done
while IFS='	' read -r target from; do
  if [ -d "$from" ]; then mkdir -p "$root$target"; elif [ ! -e "$root$target" ]; then touch "$root$target"; fi
  mount --bind "$from" "$root$target"
done < "$mounts"
exec chroot "$root" /bin/sh -c 'cd "$0" && exec "$@"' "$cwd" "$@"
`

/** Returns the command that runs a program in this environment. */
export function contained(
  { folder, hosts, mounts, cwd }: Surroundings,
  command: string[],
): { command: string; args: string[] } {
  const at = (name: string) => path.join(folder, name)
  fs.mkdirSync(at('root'), { recursive: true })
  fs.writeFileSync(at('hosts'), hosts)
  fs.writeFileSync(
    at('mounts'),
    Object.entries({ ...mounts, '/etc/hosts': at('hosts') })
      .map(([target, from]) => `${target}\t${from}\n`)
      .join(''),
  )
  return {
    command: 'unshare',
    args: [
      '--user',
      '--map-root-user',
      '--mount',
      '/bin/sh',
      '-c',
      SCRIPT,
      'sh',
      at('root'),
      at('mounts'),
      cwd,
      ...command,
    ],
  }
}
