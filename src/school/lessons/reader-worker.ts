import { parentPort, workerData } from 'node:worker_threads'
import { readUpload, type UploadToRead } from './read-upload.ts'

/** Runs in a separate thread with limits, because it parses whatever was uploaded. */
parentPort!.postMessage(await readUpload(workerData as UploadToRead))
