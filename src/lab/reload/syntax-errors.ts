import { HOME } from '../../contract/container.ts'
import type { FileContent, Files, FileEdits } from '../../contract/files.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'

/** A Python file that does not parse, for example because a line is only half typed. */
export interface PythonSyntaxError {
  path: string
  line: number
  message: string
}

/** Prints a line of JSON for each file that does not parse. Compiling does not run the files. */
const PARSE = `
import json, sys, warnings
warnings.simplefilter('ignore')
for path in sys.argv[1:]:
    try:
        with open(path, 'rb') as file:
            compile(file.read(), path, 'exec', dont_inherit=True)
    except SyntaxError as error:
        print(json.dumps([path, error.lineno or 1, error.msg]))
    except ValueError as error:
        print(json.dumps([path, 1, str(error)]))
    except (MemoryError, RecursionError):
        pass
`

/** Endings for the two versions of a file. With `.py`, the sandbox would first load the libraries that they import. */
const [NOW, BEFORE] = ['.now', '.before']

/**
 * Returns the edited files that no longer parse because of the edit, according to the lab's own interpreter. Leaves out
 * files whose running version does not parse either. Returns none if the sandbox cannot check.
 */
export async function findSyntaxErrors(
  runtime: Pick<SandboxRuntime, 'exec'>,
  running: Readonly<Files>,
  edits: FileEdits,
): Promise<PythonSyntaxError[]> {
  const edited = Object.entries(edits).filter(
    (entry): entry is [string, FileContent] => entry[1] !== null && entry[0].endsWith('.py'),
  )
  if (edited.length === 0) return []
  const files: Files = {}
  for (const [path, file] of edited) {
    files[path + NOW] = file
    if (running[path] !== undefined) files[path + BEFORE] = running[path]
  }
  let printed = ''
  try {
    const request = {
      argv: ['python', '-c', PARSE, ...Object.keys(files)],
      files,
      cwd: HOME,
      env: {},
      seed: 1,
      epoch: 0,
    }
    await runtime.exec(request, (stream, text) => {
      if (stream === 'stdout') printed += text
    })
  } catch {
    return []
  }
  const found = new Map(
    printed
      .split('\n')
      .filter((line) => line.startsWith('['))
      .map((line) => {
        const [path, number, message] = JSON.parse(line) as [string, number, string]
        return [path, { line: number, message }]
      }),
  )
  return edited.flatMap(([path]) => {
    const now = found.get(path + NOW)
    return now === undefined || found.has(path + BEFORE) ? [] : [{ path, ...now }]
  })
}
