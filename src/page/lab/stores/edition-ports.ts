import type { LessonInEdition } from '../../../contract/lesson.ts'
import type { LabPorts } from './ports.ts'

/** [D14] The ports with which a lesson runs in its own edition, whose outside world the site may no longer have. */
export function portsOfEdition<P extends Pick<LabPorts, 'loadWorld' | 'runWorld'>>(
  ports: P,
  { world }: Pick<LessonInEdition, 'world'>,
): P {
  if (world === undefined) return ports
  return { ...ports, loadWorld: async () => (world === null ? undefined : ports.runWorld!(world)) }
}
