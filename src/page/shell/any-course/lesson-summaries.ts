import { course } from './read.ts'

export default Object.fromEntries(course.cards.map(({ id, summary }) => [id, summary]))
