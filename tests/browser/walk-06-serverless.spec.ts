import { playLessons } from './walk/play.ts'

playLessons('06-serverless/')
