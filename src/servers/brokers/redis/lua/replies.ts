import { readDouble } from '../wire/numbers.ts'
import type { Reply } from '../wire/reply.ts'
import { toLuaList, raise, singleEntryTable, type LuaTable, type LuaValue, type Spend } from './values.ts'

/** Conversions between Redis's replies and Lua's values: https://redis.io/docs/latest/develop/programmability/lua-api/ */

const MAX_DEPTH = 1000
const LONG_MIN = -(2n ** 63n)

/** Converts the reply of a command. */
export function toLua(text: string): LuaValue {
  let at = 0
  const many = <T>(count: string, one: () => T): T[] => Array.from({ length: Number(count) }, one)
  const bulk = (length: string): string => text.slice(at, (at += Number(length) + 2) - 2)
  function next(): LuaValue {
    const end = text.indexOf('\r\n', at)
    const [kind, line] = [text[at], text.slice(at + 1, end)]
    at = end + 2
    switch (kind) {
      case '+':
        return singleEntryTable('ok', line)
      case '-':
        return singleEntryTable('err', line)
      case ':':
        return Number(line)
      case '$':
        return line === '-1' ? false : bulk(line)
      case '*':
        return line === '-1' ? false : toLuaList(many(line, next))
      case '%':
        return singleEntryTable('map', new Map(many(line, () => [next(), next()] as const)))
      case '~':
        return singleEntryTable('set', new Map(many(line, () => [next(), true] as const)))
      case ',':
        return singleEntryTable('double', readDouble(line))
      case '=':
        return singleEntryTable(
          'verbatim_string',
          singleEntryTable('format', 'txt').set('string', bulk(line).slice('txt:'.length)),
        )
      default:
        return null
    }
  }
  return next()
}

/** Writes a script's result. `resp`: the protocol that the script has chosen, which decides what booleans become. */
export function writeResult(reply: Reply, result: LuaValue, resp: 2 | 3, spend: Spend): void {
  function write(value: LuaValue, depth: number): void {
    spend(10 + (typeof value === 'string' ? value.length / 8 : 0))
    if (depth > MAX_DEPTH) raise('reached lua stack limit')
    if (typeof value === 'string') reply.bulk(value)
    else if (typeof value === 'number') reply.int(Math.abs(value) < 2 ** 63 ? BigInt(Math.trunc(value)) : LONG_MIN)
    else if (typeof value === 'boolean' && resp === 3) reply.boolean(value)
    else if (value === true) reply.int(1)
    else if (value instanceof Map) for (const item of begin(reply, value)) write(item, depth + 1)
    else reply.null()
  }
  write(result, 0)
}

/** Writes what a table stands for, up to its items, and returns those. */
function begin(reply: Reply, table: LuaTable): LuaValue[] {
  const [err, ok, double, big, verbatim, map, set] = 'err ok double big_number verbatim_string map set'
    .split(' ')
    .map((key) => table.get(key))
  const oneLine = (text: string): string => text.replace(/[\r\n]/g, ' ')
  const text = verbatim instanceof Map ? verbatim.get('string') : null
  if (typeof err === 'string') reply.error(err)
  else if (typeof ok === 'string') reply.simple(oneLine(ok))
  else if (typeof double === 'number') Number.isNaN(double) ? reply.bulk('nan') : reply.double(double)
  else if (typeof big === 'string') reply.bigNumber(oneLine(big))
  else if (typeof text === 'string') reply.verbatim(text)
  else if (map instanceof Map) {
    reply.map(map.size)
    return [...map].flat()
  } else if (set instanceof Map) {
    reply.set(set.size)
    return [...set.keys()]
  } else {
    const items: LuaValue[] = []
    while (table.has(items.length + 1)) items.push(table.get(items.length + 1)!)
    reply.array(items.length)
    return items
  }
  return []
}
