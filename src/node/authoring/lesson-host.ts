import fs from 'node:fs/promises'
import path from 'node:path'
import type { LessonFiles, LessonHost } from '../../authoring/lesson-host.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { BUILT_IN_LESSONS } from '../../course/lesson/course.ts'
import { loadLesson, readFiles } from '../../course/lesson/load.ts'
import type { LessonLocation } from '../find-lessons.ts'
import { withPackagesOrWarn } from '../packages/provide-packages.ts'
import type { SandboxPool } from '../sandbox/pool.ts'

const lessonFilesOnDisk = ({ folder, chosenBy }: LessonLocation): LessonFiles => ({
  pathOf: (file) => path.join(folder, file),
  read: (file) => fs.readFile(file, 'utf8'),
  readAll: () => readFiles(folder, []),
  write: (file, text) => fs.writeFile(file, text),
  async remove(file) {
    await fs.rm(file)
    for (let dir = path.dirname(file); (await fs.readdir(dir)).length === 0; dir = path.dirname(dir))
      await fs.rmdir(dir)
  },
  load: () => loadLesson(folder, chosenBy),
})

export const lessonHostOnDisk = (place: LessonLocation, world: OutsideWorld | null, pool: SandboxPool): LessonHost => ({
  ...lessonFilesOnDisk(place),
  // All copies of Faultline share the results of the built-in lessons.
  id: path.relative(BUILT_IN_LESSONS, place.folder),
  world,
  withPackages: (files, lab) => withPackagesOrWarn(place.folder, files, lab),
  inSandbox: (task) => pool.run(task, place.folder),
})
