import { parentPort, workerData } from 'node:worker_threads'
import { findSimilar, type LessonPrograms } from './similarity.ts'

/** Runs in a separate thread with a memory limit, because it parses whatever learners have submitted. */
parentPort!.postMessage((workerData as LessonPrograms[]).flatMap(findSimilar))
