import path from 'node:path'
import { isArchiveName, withoutArchiveEnding } from '../../node/archive/entries.ts'

/** Whose a file or folder is, as far as its name tells. */
export interface Owner {
  platform: 'canvas' | 'moodle' | ''
  /** Canvas's squashed name (doejane), Moodle's full name, or what an instructor or a Git classroom has called it. */
  name: string
  /** Canvas's user id, or Moodle's participant number, which differs in each assignment; otherwise ''. */
  number: string
}

/** What the name of a file or folder in a class says. */
export interface ParsedUploadName {
  owner: Owner
  /** The name without the platform's prefix: what the learner called the upload. */
  original: string
  /** Canvas's LATE marker. Undefined where the name says nothing about lateness. */
  isMarkedLate?: boolean
  /** Canvas's id of the upload, which grows with time. */
  attachment?: string
}

/** doejane_LATE_4711_9912_main.py, doejane_4711_text.html. Source: canvas-lms, lib/content_zipper.rb */
const CANVAS =
  /^(?:(?<name>[\p{L}\p{M}\p{N}_]*?)_)??(?<late>LATE_|late_)?(?<number>\d+|anon_[A-Za-z0-9]{5})_(?:(?<attachment>\d+)_(?<original>.+)|(?<page>(?:text|link)\.html))$/u
/** jane_2026_12_24.zip has the same shape. */
const DATED = /^(19|20)\d\d_\d\d?$|^\d\d_\d\d$/
/**
 * Jane Doe_17_assignsubmission_file, with _main.py unless it is a folder. Source: Moodle,
 * mod/assign/classes/downloader.php
 */
const MOODLE = /^(?<name>.+?)_(?<number>\d+)_assignsubmission_[a-z]+(?:_(?<original>.*))?$/

/** Jane Doe (1001), as a school's download of all work calls a learner's folder. */
export const NUMBERED = /^(?<name>.+) \((?<number>.+)\)$/

export function parseUploadName(entry: string, isFolder: boolean): ParsedUploadName {
  const fileName = entry.normalize()
  const moodle = MOODLE.exec(fileName)?.groups ?? MOODLE.exec(withoutArchiveEnding(fileName))?.groups
  if (moodle) {
    const original = moodle['original'] ?? (isFolder ? '' : fileName)
    return { owner: { platform: 'moodle', name: moodle['name']!, number: moodle['number']! }, original }
  }
  const { name = '', late, number, attachment, original, page } = CANVAS.exec(fileName)?.groups ?? {}
  const isCanvas =
    number !== undefined && (name !== '' || number.startsWith('anon_')) && !DATED.test(`${number}_${attachment}`)
  if (isCanvas) {
    return {
      owner: { platform: 'canvas', name, number },
      original: original ?? page!,
      isMarkedLate: late !== undefined,
      attachment,
    }
  }
  return {
    owner: { platform: '', name: isFolder ? fileName : stripFileExtension(fileName), number: '' },
    original: fileName,
  }
}

/** A file's name without its ending. */
export const stripFileExtension = (name: string): string =>
  isArchiveName(name) ? withoutArchiveEnding(name) : path.parse(name).name

/** Tells owners apart, and is how their files begin: doejane_4711. */
export const formatOwnerLabel = ({ name, number }: Owner): string =>
  [name, number].filter((part) => part !== '').join('_')
