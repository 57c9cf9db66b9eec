import { useMemo } from 'react'
import type { Change } from '../../../contract/defence.ts'
import type { Files } from '../../../contract/files.ts'
import { diffLines } from '../../../course/diff/line-diff.ts'
import { Diff } from '../review/Diff.tsx'

export function ChangeDiff({ files, change: { file, source } }: { files: Files; change: Change }) {
  const changed = useMemo(() => [{ path: file, lines: diffLines(files[file] ?? null, source) }], [files, file, source])
  return <Diff files={changed} />
}
