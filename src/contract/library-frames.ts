/** A frame in an installed package, the standard library or the import machinery. */
const LIBRARY_FRAME = /^[\s|]*File "(\/usr\/lib\/sandbox\/|\/lib\/python|<frozen )/
const INDENT = /^[\s|]*/

const depthOf = (line: string): number => INDENT.exec(line)![0].length

/** Removes the frames of libraries from a log. The service's own code and the error are left. */
export const withoutLibraryFrames = (lines: string[]): string[] => fold(lines, () => '...')

/** [U48] Replaces each run of library frames in a traceback by a line that counts them. */
export function foldLibraryFrames(traceback: string): string {
  return fold(traceback.split('\n'), (count) => `... ${count} library ${count === 1 ? 'frame' : 'frames'}`).join('\n')
}

function fold(lines: string[], gap: (count: number) => string): string[] {
  const kept: string[] = []
  let frame: number | null = null
  let count = 0
  for (const line of lines) {
    if (LIBRARY_FRAME.test(line)) {
      if (count > 0 && depthOf(line) === frame) kept.pop()
      else count = 0
      frame = depthOf(line)
      kept.push(`${INDENT.exec(line)![0]}${gap(++count)}`)
    } else if (frame === null || depthOf(line) <= frame) {
      frame = null
      kept.push(line)
    }
  }
  return kept
}
