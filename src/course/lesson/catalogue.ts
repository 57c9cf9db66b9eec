import { join } from 'node:path'
import * as z from 'zod'
import type { Course, CourseLesson, CoursePart } from './course.ts'
import { peekFrontmatter } from './frontmatter.ts'
import { readTextFile } from './lesson-folders.ts'
import { resolveLessonName } from './lesson-names.ts'
import { readYaml } from './yaml.ts'

/** Describes the parts and lessons of a course from their frontmatter, which is much quicker than loading them. */
export interface CataloguePart {
  id: string
  title: string
  lessons: CatalogueLesson[]
}

export interface CatalogueLesson {
  id: string
  isBuiltIn: boolean
  title: string
  summary: string
  minutes: number
  /** The earlier built-in lessons that the text of a built-in lesson links to. */
  buildsOn: string[]
}

const headSchema = z.looseObject({ title: z.string(), summary: z.string().catch(''), minutes: z.number().catch(0) })

export function buildCatalogue({ lessons, available }: Course): CataloguePart[] {
  return [...Map.groupBy(lessons, ({ part }) => part.id).values()].map((its) => ({
    id: its[0]!.part.id,
    title: titleOf(its[0]!.part),
    lessons: its.map((lesson) => describe(lesson, available.lessons.builtIn)),
  }))
}

const textAt = (file: string | null): string => (file && readTextFile(file)) ?? ''

const titleOf = ({ id, title, module }: CoursePart): string =>
  title ?? readYaml(textAt(module), headSchema, '', []).data?.title ?? id

function describe({ id, isBuiltIn, title, folder }: CourseLesson, builtIn: readonly string[]): CatalogueLesson {
  const text = textAt(join(folder, 'lesson.md'))
  const head = peekFrontmatter(text, headSchema) ?? { title: id, summary: '', minutes: 0 }
  const linked = [...text.matchAll(/\]\(lesson:([^)]+)\)/g)].flatMap(([, name]) =>
    resolveLessonName(name!, { own: [], builtIn }),
  )
  const earlier = builtIn.slice(0, Math.max(0, builtIn.indexOf(id)))
  const buildsOn = earlier.filter((one) => linked.some((to) => to.id === one))
  return { id, isBuiltIn, title: title ?? head.title, summary: head.summary, minutes: head.minutes, buildsOn }
}
