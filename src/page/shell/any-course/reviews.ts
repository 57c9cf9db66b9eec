import type { CourseReviews } from '../../../contract/review.ts'
import { course, loadDefault } from './read.ts'

const reviews = course.reviews === undefined ? {} : ((await loadDefault(course.reviews)) as CourseReviews)
export default reviews
