import { createStore } from 'zustand/vanilla'
import type { LessonAnnouncements, LessonResults } from '../../../authoring/served-lesson.ts'
import type { ServedFolder } from '../../../contract/folder.ts'
import type { OutsideWorld } from '../../../contract/outside-world.ts'
import { replaceSitePackages } from '../../playground/packages/adapters/packages.ts'
import type { PlaygroundPorts } from '../../playground/stores/ports.ts'
import type { ServedLesson } from '../stores/served-lesson.ts'

/** Resolves once the command has said what lies around the lesson. */
export function connectToLesson(folder: ServedFolder, ports: PlaygroundPorts): Promise<ServedLesson> {
  const listen = <K extends keyof LessonAnnouncements>(name: K, heard: (value: LessonAnnouncements[K]) => void) =>
    folder.listen(name, heard as (value: unknown) => void)
  return new Promise((resolve, reject) => {
    let announced: ServedLesson['announced'] | undefined
    let results: LessonResults | null = null
    const close = (): void => stops.forEach((stop) => stop())
    const stops = [
      listen('context', (context) => {
        if (announced) return announced.setState({ context })
        announced = createStore(() => ({ context, results }))
        resolve({ folder, announced, ports: { ...ports, loadWorld: worldLoader(ports) }, close })
      }),
      listen('results', (latest) => {
        results = latest
        if (latest.site) replaceSitePackages(latest.site.packages)
        if (announced) return announced.setState({ results })
        if (latest.broken.length === 0) return
        close()
        reject(new Error(latest.broken.join('\n')))
      }),
    ]
  })
}

/** A script runs once, until another takes its place. */
function worldLoader({ runWorld }: PlaygroundPorts): PlaygroundPorts['loadWorld'] {
  let last: { script: string; world: Promise<OutsideWorld> } | undefined
  return async (script) => {
    if (script === '') return undefined
    if (last?.script !== script) last = { script, world: runWorld!(script) }
    return last.world
  }
}
