/** A file or a folder, as the file tree lists it. */
export interface FileRow {
  /** The path, without a trailing slash. */
  id: string
  name: string
  /** 1 at the top of the project. */
  level: number
  /** Only a folder has it. */
  isExpanded?: boolean
}

const byName = new Intl.Collator('en', { numeric: true }).compare

/** Lists the visible rows from top to bottom. Within a folder, folders come before files. */
export function fileRows(paths: readonly string[], isExpanded: (folder: string) => boolean, prefix = ''): FileRow[] {
  const inside = paths.filter((path) => path.startsWith(prefix))
  const steps = inside.map((path) => path.slice(prefix.length).split('/'))
  const names = (areFolders: boolean) =>
    [...new Set(steps.filter(({ length }) => length > 1 === areFolders).map(([name]) => name!))].sort(byName)
  const rowOf = (name: string): FileRow => ({ id: prefix + name, name, level: prefix.split('/').length })
  return [
    ...names(true).flatMap((name) => {
      const row = { ...rowOf(name), isExpanded: isExpanded(prefix + name) }
      return [row, ...(row.isExpanded ? fileRows(inside, isExpanded, `${row.id}/`) : [])]
    }),
    ...names(false).map(rowOf),
  ]
}

/** The folders that contain a path, the outermost first. */
export const foldersAbove = (path: string): string[] =>
  path
    .split('/')
    .slice(0, -1)
    .map((_, i, steps) => steps.slice(0, i + 1).join('/'))
