/**
 * Parts of the product that load only when somebody asks for them: each command, the school, and the editor for
 * lessons. They are inputs of a job only if its tests name them.
 */
const PARTS: [folder: RegExp, word: string, mention: RegExp][] = [
  [/^src\/(?:page\/[^/]+\/)?school\//, 'school', /school/i],
  // The Authorization header and src/authoring, which proves lessons, have nothing to do with the editor.
  [/^src\/page\/(?:authoring\/|app\/authoring\.tsx$)/, 'author', /(?<!src\/)author(?!i[sz])/i],
]

const PROGRAM = 'src/cli/program/'
const COMMANDS = 'src/cli/commands/'
/** Where src/cli/program starts to define a command. */
const COMMAND = /(?:\.command\(|Command\(program, )'([\w-]+)/g

/** Returns the word by which a test asks for a file, if that belongs to such a part. */
export const wordForPart = (file: string): string | undefined => PARTS.find(([folder]) => folder.test(file))?.[1]

/**
 * Returns the words by which a test asks for `target`, which the script `file` loads on demand. None means that
 * any use of the script may load it.
 */
export function wordsFor(target: string, file: string, code: string): string[] {
  const part = wordForPart(target)
  if (!file.startsWith(PROGRAM) || !target.startsWith(COMMANDS)) return part && part !== wordForPart(file) ? [part] : []
  const name = target.slice(COMMANDS.length)
  // A module is named after its command, and may also serve others.
  const [, ...parts] = code.split(COMMAND)
  return [name.split(/[-.]/)[0]!, ...parts.filter((_, i) => i % 2 === 0 && parts[i + 1]!.includes(`/${name}'`))]
}

/** Returns the words with which a test may ask for something: those that start a string or follow `faultline`. */
export const wordsIn = (code: string): string[] => [
  ...(code.match(/(?<=(?<!scope: )['"`]|faultline )[a-z][a-z-]+(?=['"` ])/g) ?? []),
  ...PARTS.flatMap(([, word, mention]) => (mention.test(code) ? word : [])),
]

/** It names every benchmark, and loads each on a line of its own. */
export const BENCHMARKS = 'bench/cases.ts'

/** Whether the script `file` loads `target` only for benchmarks other than this one. */
export function isOtherBenchmark(target: string, file: string, code: string, benchmark: string): boolean {
  if (file !== BENCHMARKS || !target.startsWith('bench/cases/')) return false
  // A line may stand for a family, as in `limits-${name}`.
  const key = new RegExp(String.raw`^ *'?${benchmark}'?:|\b${benchmark.split('-')[0]}-\$\{`)
  return !code.split('\n').some((line) => key.test(line) && line.includes(target.replace('bench', '.')))
}
