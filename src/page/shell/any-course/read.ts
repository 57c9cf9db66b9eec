import type { CourseInPage } from '../../../course/lesson/course-in-page.ts'

export const course = JSON.parse(document.getElementById('course')!.textContent) as CourseInPage

/** Imports a module that lies beside the page. */
export const load = (file: string): Promise<unknown> =>
  import(/* @vite-ignore */ new URL(file, document.baseURI).href) as Promise<unknown>

export const loadDefault = async (file: string): Promise<unknown> =>
  ((await load(file)) as { default: unknown }).default
