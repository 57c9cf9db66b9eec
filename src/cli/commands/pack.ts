import { findPack, PACKS, type Pack } from '../../contract/packs.ts'
import { OK } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { printLine } from '../output/print.ts'
import { escapeControlChars } from '../../lib/terminal-text.ts'

/** `faultline pack list`: names all packs. Each is part of the sandbox, so each counts as added. */
export function listPacks(): number {
  for (const { name, version, about } of PACKS) printLine(`${name} ${version} (added): ${about}`)
  return OK
}

/** `faultline pack add NAME...` */
export function addPacks(names: readonly string[]): number {
  for (const { name, version } of names.map(knownPack))
    printLine(
      `${name} ${version} is already installed. It is part of the sandbox, and a service loads it at its first import.`,
    )
  return OK
}

/** `faultline pack remove NAME...` */
export function removePacks(names: readonly string[]): number {
  for (const { name } of names.map(knownPack))
    printLine(
      `${name} is part of the sandbox, so it was not removed. A service that does not import it never loads it.`,
    )
  return OK
}

function knownPack(name: string): Pack {
  const pack = findPack(name.toLowerCase())
  if (!pack)
    throw new UsageError(
      `there is no pack ${escapeControlChars(name)}. The packs are: ${PACKS.map((one) => one.name).join(', ')}.`,
    )
  return pack
}
