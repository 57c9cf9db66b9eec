import { wildcard } from '../syntax/patterns.ts'
import type { Call, Utility } from '../system/call.ts'
import { toAbsolutePath, baseName, parentPath, type Status } from '../system/disk.ts'
import { Failure, Unsupported } from '../system/errors.ts'
import { readOptions } from './options.ts'
import { formatTime } from './printing.ts'

/** The commands that look for files and describe them. */

const TYPES = { file: 'f', folder: 'd', link: 'l' }

function statusOf(call: Call, path: string, failure = 1): Status {
  const status = call.status(path) ?? call.status(path, false)
  if (!status) throw new Failure(`cannot access '${path}': No such file or directory`, failure)
  return status
}

function longLine(name: string, { kind, mode, size, mtime }: Status): string {
  const rights = [...'rwxrwxrwx'].map((letter, i) => (mode & (0o400 >> i) ? letter : '-')).join('')
  return `${kind === 'file' ? '-' : TYPES[kind]}${rights} 1 root root ${String(size).padStart(5)} ${formatTime('%b %e %R', mtime)} ${name}`
}

function ls(call: Call): number {
  const { has, operands } = readOptions(call, 'l a|all A|almost-all d|directory h|human-readable 1')
  const print = (name: string, path: string): void =>
    call.out(`${has('l') ? longLine(name, statusOf(call, path)) : name}\n`)
  return call.forEach(operands.length > 0 ? operands : ['.'], (path) => {
    if (statusOf(call, path, 2).kind !== 'folder' || has('d')) return print(path, path)
    if (operands.length > 1) call.out(`${path === operands[0] ? '' : '\n'}${path}:\n`)
    for (const name of [...(has('a') ? ['.', '..'] : []), ...call.machine.disk((disk) => disk.names(call.path(path)))])
      if (has('a') || has('A') || !name.startsWith('.')) print(name, `${path}/${name}`)
  })
}

type Test = (path: string, status: Status) => boolean

/** `age`: in minutes or days, with a sign for "more than" or "less than". */
function ageTest(call: Call, age: string, unit: number): Test {
  const limit = Math.abs(Number(age))
  return (_, { mtime }) => {
    const exact = (call.machine.wallTime - mtime) / unit
    if (age.startsWith('-')) return exact < limit
    return age.startsWith('+') ? (unit > 60_000 ? Math.floor(exact) : exact) > limit : Math.floor(exact) === limit
  }
}

function findTest(call: Call, name: string, value: string): Test {
  if (name === '-name') return (path) => wildcard(value).test(baseName(path))
  if (name === '-path') return (path) => wildcard(value).test(path)
  if (name === '-type') return (_, { kind }) => TYPES[kind] === value
  if (name === '-mmin' || name === '-mtime') return ageTest(call, value, name === '-mmin' ? 60_000 : 86_400_000)
  throw new Unsupported(
    `a lab's \`find\` has no ${name}`,
    'It has -name, -path, -type, -mmin, -mtime, -mindepth, -maxdepth, -not and -delete.',
  )
}

function find(call: Call): number {
  const { args } = call
  const first = args.findIndex((arg) => /^[-!(]/.test(arg))
  const roots = args.splice(0, first < 0 ? args.length : first)
  const tests: Test[] = []
  const depths: Record<string, number> = { '-mindepth': 0, '-maxdepth': Infinity }
  const deletes = args.includes('-delete')
  for (let isNegated = false, name; (name = args.shift()) !== undefined; isNegated = name === '!' || name === '-not') {
    if (Object.hasOwn(depths, name)) depths[name] = Number(args.shift())
    else if (!['!', '-not', '-print', '-delete'].includes(name)) {
      const [test, wanted] = [findTest(call, name, args.shift() ?? ''), !isNegated]
      tests.push((path, status) => test(path, status) === wanted)
    }
  }
  return call.forEach(roots.length > 0 ? roots : ['.'], (root) => {
    statusOf(call, root)
    const found = call.machine.disk((disk) =>
      ['', ...disk.below(call.path(root))].flatMap((inner) => {
        const [path, depth] =
          inner === '' ? [root, 0] : [`${root.replace(/\/$/, '')}/${inner}`, inner.split('/').length]
        const status = disk.status(call.path(path), false)!
        return depth >= depths['-mindepth']! &&
          depth <= depths['-maxdepth']! &&
          tests.every((test) => test(path, status))
          ? [path]
          : []
      }),
    )
    if (!deletes) return call.out(found.map((path) => `${path}\n`).join(''))
    call.machine.disk((disk) => {
      for (const path of found.toReversed().map((one) => call.path(one))) {
        if (disk.get(path, false).kind === 'folder' && disk.below(path).length > 0)
          throw new Failure(`cannot delete ${path}: Directory not empty`)
        disk.put(path, null)
      }
    })
  })
}

function stat(call: Call): number {
  const { value, operands } = readOptions(call, 'c|format=')
  const format = value('c')
  if (format === undefined || /%[^Ysan]/.test(format))
    throw new Unsupported("a lab's `stat` needs -c with %Y, %s, %a or %n")
  return call.forEach(operands, (path) => {
    const { mtime, size, mode } = statusOf(call, path)
    const fields: Record<string, unknown> = { Y: Math.floor(mtime / 1000), s: size, a: mode.toString(8), n: path }
    call.out(`${format.replace(/%(.)/g, (_, field: string) => String(fields[field]))}\n`)
  })
}

function realpath(call: Call): number {
  const { has, operands } = readOptions(call, 'f|canonicalize')
  const isPlain = call.name === 'readlink' && !has('f')
  const found = call.machine.disk((disk) =>
    operands.map((path) => {
      const entry = disk.entries.get(disk.real(call.path(path), false))
      if (isPlain) return entry?.kind === 'link' ? entry.target : null
      return disk.status(parentPath(toAbsolutePath(call.context.cwd, path))) ? disk.real(call.path(path)) : null
    }),
  )
  for (const path of found) if (path !== null) call.out(`${path}\n`)
  return Number(found.includes(null))
}

export const LISTING: Record<string, Utility> = { ls, find, stat, realpath, readlink: realpath }
