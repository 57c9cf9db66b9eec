import { playLessons } from './walk/play.ts'

playLessons('07-models/')
