import type { Call, Utility } from '../system/call.ts'
import { toAbsolutePath, isWithin, baseName, parentPath, type Disk } from '../system/disk.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { readOptions } from './options.ts'

/** The commands that change files. */

/** Runs an operation for the path of each operand. */
const forPaths = (call: Call, operands: readonly string[], act: (disk: Disk, path: string) => void): number => {
  if (operands.length === 0) throw new Failure('missing operand')
  return call.forEach(operands, (operand) => call.machine.disk((disk) => act(disk, call.path(operand))))
}

/** Runs `act` for each source of cp, mv or ln, with the path that it is to get. */
function toTarget(
  call: Call,
  operands: string[],
  intoFolder: boolean,
  act: (disk: Disk, source: string, to: string) => void,
): number {
  const target = operands.at(-1) ?? ''
  if (operands.length < 2) throw new Failure('missing file operand')
  const isFolder = intoFolder && call.status(target)?.kind === 'folder'
  if (operands.length > 2 && !isFolder) throw new Failure(`target '${target}': Not a directory`)
  return call.forEach(operands.slice(0, -1), (source) => {
    if (!isFolder && target.endsWith('/') && call.status(source)?.kind === 'file')
      throw new Failure(`${target}: Not a directory`)
    const to = call.path(isFolder ? `${target}/${baseName(source)}` : target)
    call.machine.charge(call.machine.disk((disk) => (act(disk, source, to), disk.entries.size)) / 100)
    if (call.args.some((arg) => /^(-[a-zA-Z]*v|--verbose)/.test(arg))) call.out(`'${source}' -> '${to}'\n`)
  })
}

function copy(disk: Disk, from: string, to: string, keeps: boolean, keepsTime: boolean): void {
  if (isWithin(disk.real(to), disk.real(from))) throw new Failure(`cannot copy ${from} into itself`)
  const inside = disk.get(from, false).kind === 'folder' ? disk.below(from) : []
  for (const path of ['', ...inside]) {
    const [entry, target] = [disk.get(toAbsolutePath(from, path), false), toAbsolutePath(to, path)]
    const there = disk.status(target)
    if (there && (there.kind === 'folder') !== (entry.kind === 'folder'))
      throw new Failure(`cannot overwrite ${target} with ${toAbsolutePath(from, path)}`)
    if (!there || (!keeps && entry.kind !== 'folder'))
      disk.put(disk.real(target), keepsTime ? entry : { ...entry, mtime: disk.now })
  }
}

/** Applies a mode such as 755, +x or u+rw,go-w. */
function modeOf(text: string, before: number, isFolder: boolean): number {
  if (/^[0-7]{1,5}$/.test(text)) return parseInt(text, 8) & 0o777
  return text.split(',').reduce((mode, clause) => {
    const [, who, sign, rights] = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause) ?? []
    if (rights === undefined)
      throw new Unsupported(`a lab's \`chmod\` does not know the mode ${text}`, 'Write it as a number.')
    const bitsOf = (letters: string, table: Record<string, number>): number =>
      [...letters].reduce((sum, c) => sum | (table[c] ?? 0), 0)
    const mask = bitsOf(who!, { u: 0o700, g: 0o70, o: 0o7, a: 0o777 }) || 0o755
    const bits = mask & bitsOf(rights, { r: 0o444, w: 0o222, x: 0o111, X: isFolder || mode & 0o111 ? 0o111 : 0 })
    return sign === '+' ? mode | bits : sign === '-' ? mode & ~bits : (mode & ~mask) | bits
  }, before)
}

/** Leaves out the paths that do not exist, which a RUN line of the Dockerfile may have made in a real image. */
function existing(call: Call, paths: readonly string[]): string[] {
  const missing = paths.filter((path) => call.status(path, false) === null)
  for (const path of missing)
    call.machine.report(
      {
        message: `\`${call.name}\` finds no ${path}, and goes on`,
        help: 'In Docker it fails, unless a RUN line makes that.',
      },
      call.context.place,
    )
  return paths.filter((path) => !missing.includes(path))
}

/** All files belong to the one user of a lab. */
const chown: Utility = (call) =>
  void existing(call, readOptions(call, 'R|recursive h|no-dereference f|quiet|silent').operands.slice(1))

export const FILES: Record<string, Utility> = {
  cp(call) {
    const { has, operands } = readOptions(
      call,
      'r|R|recursive a|archive p|preserve f|force n|no-clobber v|verbose T|no-target-directory',
    )
    return toTarget(call, operands, !has('T'), (disk, source, to) => {
      const from = disk.real(call.path(source))
      if (disk.get(from).kind === 'folder' && !has('r') && !has('a'))
        throw new Failure(`-r not specified; omitting directory '${source}'`)
      copy(disk, from, to, has('n'), has('a') || has('p'))
    })
  },
  mv(call) {
    const { has, operands } = readOptions(call, 'f|force n|no-clobber v|verbose T|no-target-directory')
    return toTarget(call, operands, !has('T'), (disk, source, to) => {
      if (has('n') && disk.status(to)) return
      if (disk.below(to).length > 0) throw new Failure(`cannot move '${source}' to '${to}': Directory not empty`)
      copy(disk, call.path(source), to, false, true)
      disk.remove(call.path(source))
    })
  },
  ln(call) {
    const { has, operands } = readOptions(call, 's|symbolic f|force n|no-dereference v|verbose T|no-target-directory')
    if (!has('s')) throw new Unsupported('a lab has no hard links', 'Write `ln -s`, or `cp`.')
    if (operands.length === 1) operands.push('.')
    const replaces = has('T') || (has('n') && call.status(operands.at(-1) ?? '', false)?.kind === 'link')
    return toTarget(call, operands, !replaces, (disk, target, to) => {
      const there = disk.status(to, false)
      if (there && (!has('f') || there.kind === 'folder'))
        throw new Failure(`failed to create symbolic link '${to}': File exists`)
      disk.put(to, { kind: 'link', target, mode: 0o777, mtime: disk.now })
    })
  },
  rm(call) {
    const { has, operands } = readOptions(call, 'r|R|recursive f|force')
    if (has('f') && operands.length === 0) return 0
    return forPaths(call, operands, (disk, path) => {
      if (has('f') && !disk.status(path, false)) return
      if (path === '/') throw new Failure("it is dangerous to operate recursively on '/'")
      if (disk.get(path, false).kind === 'folder' && !has('r'))
        throw new Failure(`cannot remove '${path}': Is a directory`)
      disk.remove(path)
    })
  },
  rmdir: (call) =>
    forPaths(call, readOptions(call, '').operands, (disk, path) => {
      if (disk.get(path, false).kind !== 'folder') throw new Failure(`${path}: Not a directory`)
      if (disk.below(path).length > 0) throw new Failure(`${path}: Directory not empty`)
      disk.remove(path)
    }),
  mkdir(call) {
    const { has, value, operands } = readOptions(call, 'p|parents m|mode= v|verbose')
    return forPaths(call, operands, (disk, path) => {
      if (!has('p') && disk.status(path, false)) throw new Failure(`cannot create directory '${path}': File exists`)
      if (has('p')) disk.makeFolders(parentPath(path))
      if (disk.status(path)) disk.makeFolders(path)
      else disk.put(path, { ...disk.folder(), mode: modeOf(value('m') ?? '755', 0o777, true) })
    })
  },
  touch(call) {
    const { has, operands } = readOptions(call, 'c|no-create m')
    return forPaths(call, operands, (disk, path) => {
      if (disk.status(path)) disk.put(disk.real(path), { ...disk.get(path), mtime: disk.now })
      else if (!has('c')) disk.write(path, new Uint8Array())
    })
  },
  chmod(call) {
    const at = call.args.findIndex((arg) => !/^(-R|--recursive)$/.test(arg))
    const { has, operands } = readOptions(call, 'R|recursive', false, call.args.toSpliced(at, 1))
    const paths = existing(call, operands)
    if (paths.length === 0) return 0
    return forPaths(call, paths, (disk, top) => {
      for (const path of ['', ...(has('R') ? disk.below(top) : [])].map((inner) =>
        toAbsolutePath(disk.real(top), inner),
      )) {
        const entry = disk.get(path, false)
        if (entry.kind !== 'link')
          disk.put(path, { ...entry, mode: modeOf(call.args[at]!, entry.mode, entry.kind === 'folder') })
      }
    })
  },
  chown,
  chgrp: chown,
  sync: () => 0,
  mktemp(call) {
    const { has, operands } = readOptions(call, 'd|directory')
    const name = (operands[0] ?? '/tmp/tmp.XXXXXXXXXX').replace(/X(?=X*$)/g, () =>
      (call.machine.random() % 36).toString(36),
    )
    call.machine.disk((disk) =>
      disk.put(call.path(name), has('d') ? disk.folder() : disk.file(new Uint8Array(), 0o600)),
    )
    call.out(`${name}\n`)
  },
}
