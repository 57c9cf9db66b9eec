import type { Container } from '../images/settings-file.ts'

/** The files of a container that a pattern of Go's filepath.Glob stands for. Its `*` and `?` stand for no slash. */
export function globContainerFiles(pattern: string, { volumes, given, files }: Container): string[] {
  const wanted = patternLike(pattern)
  const mounted = volumes
    .filter(({ name }) => name.startsWith('./'))
    .flatMap(({ name, target, file }) => {
      const source = name.slice(2)
      if (file) return [target]
      const folder = source === '' ? '' : `${source}/`
      return Object.keys(files)
        .filter((path) => path.startsWith(folder))
        .map((path) => `${target}/${path.slice(folder.length)}`)
    })
  return [...new Set([...Object.keys(given), ...mounted])].filter((path) => wanted.test(path)).sort()
}

/** A pattern that is none, such as a bracket that is never closed, stands for itself. */
function patternLike(pattern: string): RegExp {
  const literal = (text: string): string => text.replace(/[.+^${}()|\\]/g, '\\$&')
  try {
    return new RegExp(`^${literal(pattern).replaceAll('*', '[^/]*').replaceAll('?', '[^/]')}$`)
  } catch {
    return new RegExp(`^${literal(pattern).replace(/[[\]*?]/g, '\\$&')}$`)
  }
}
