import { playLessons } from './walk/play.ts'

playLessons('02-one-to-many/')
