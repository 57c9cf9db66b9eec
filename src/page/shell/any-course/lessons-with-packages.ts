import { course } from './read.ts'

export default course.lessonsWithPackages
