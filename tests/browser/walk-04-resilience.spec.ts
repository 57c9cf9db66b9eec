import { playLessons } from './walk/play.ts'

playLessons('04-resilience/')
