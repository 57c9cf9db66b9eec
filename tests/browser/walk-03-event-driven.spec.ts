import { playLessons } from './walk/play.ts'

playLessons('03-event-driven/')
