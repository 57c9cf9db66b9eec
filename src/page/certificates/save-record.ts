import { zipSync } from 'fflate'
import { toFileBytes } from '../../contract/files.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { LessonProgress } from '../shared/stores/ports.ts'
import { buildRecordFiles } from './stores/record-files.ts'
import { chooseSecrets } from '../shared/secrets/choose-secrets.ts'
import { saveAs } from '../design/save-as.ts'
import type { CoursePart } from '../course/lesson-position.ts'

export async function saveRecord(
  part: CoursePart,
  name: string,
  byLesson: Readonly<Record<string, LessonProgress>>,
  loadLesson: (id: string) => Promise<Lesson>,
): Promise<void> {
  const whole = await buildRecordFiles(name.trim(), part.cards, byLesson, loadLesson)
  const done = part.cards.filter(({ id }) => byLesson[id]?.work !== undefined)
  const files = await chooseSecrets(whole, await Promise.all(done.map(({ id }) => loadLesson(id))))
  if (files === null) return
  const entries = Object.fromEntries(Object.entries(files).map(([path, file]) => [path, toFileBytes(file)]))
  saveAs(`faultline-${part.id}.zip`, zipSync(entries), 'application/zip')
}
