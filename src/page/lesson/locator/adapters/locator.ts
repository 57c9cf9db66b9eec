import program from '../../../../../python/authoring/program.py?raw'
import { locate } from '../../../../checks/locate/locate.ts'
import type { LocateRequest, Location } from '../../../../contract/location.ts'

const SOURCES = import.meta.glob<string>('../../../../../python/locate/*.py', {
  query: '?raw',
  import: 'default',
  eager: true,
})

const PROGRAM = {
  ...Object.fromEntries(Object.entries(SOURCES).map(([path, text]) => [path.split('/').at(-1)!, text])),
  'program.py': program,
}

export const locateInPage = (options: LocateRequest): Promise<Location | null> =>
  locate({ ...options, program: PROGRAM, now: () => performance.now() })
