import { playLessons } from './walk/play.ts'

playLessons('01-rest-apis/')
