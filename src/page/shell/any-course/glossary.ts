import type { Glossary } from '../../../contract/course-text.ts'
import { course, loadDefault } from './read.ts'

const glossary =
  course.glossary === null
    ? { terms: [], openings: [], objectives: {} }
    : ((await loadDefault(course.glossary)) as Glossary)
export default glossary
