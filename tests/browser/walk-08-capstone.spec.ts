import { playLessons } from './walk/play.ts'

playLessons('08-capstone/')
