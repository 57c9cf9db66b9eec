import { playLessons } from './walk/play.ts'

playLessons('05-observability/')
