import type { LessonSearchText } from '../../../contract/course-text.ts'
import { course, loadDefault } from './read.ts'

const texts = course.search === null ? [] : ((await loadDefault(course.search)) as LessonSearchText[])
export default texts
