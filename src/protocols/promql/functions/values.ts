import { Labels } from '../labels.ts'
import type { Sample } from '../series.ts'
import { defineValueFunction, type PromqlFunction } from './function.ts'

/** Rounds halves up, also for negative numbers. */
function rounded(value: number, to = 1): number {
  const parts = 1 / to
  return Math.floor(value * parts + 0.5) / parts
}

const inDegrees = 180 / Math.PI

/** A function that returns a part of a date in UTC. Without a vector, it uses the time of the evaluation. */
const ofDate = (part: (date: Date) => number): PromqlFunction => ({
  takes: ['vector'],
  least: 0,
  gives: 'vector',
  run: ([vector], { time }) =>
    ((vector as Sample[] | undefined) ?? [{ labels: Labels.NONE, value: time / 1000 }]).map(({ labels, value }) => ({
      labels: labels.unnamed,
      value: part(new Date(Math.floor(value) * 1000)),
    })),
})

const DAY = 86_400_000

export const VALUES: Record<string, PromqlFunction> = {
  abs: defineValueFunction(Math.abs),
  ceil: defineValueFunction(Math.ceil),
  floor: defineValueFunction(Math.floor),
  sgn: defineValueFunction(Math.sign),
  round: defineValueFunction(rounded, 1, 0),
  exp: defineValueFunction(Math.exp),
  sqrt: defineValueFunction(Math.sqrt),
  ln: defineValueFunction(Math.log),
  log2: defineValueFunction(Math.log2),
  log10: defineValueFunction(Math.log10),
  sin: defineValueFunction(Math.sin),
  cos: defineValueFunction(Math.cos),
  tan: defineValueFunction(Math.tan),
  asin: defineValueFunction(Math.asin),
  acos: defineValueFunction(Math.acos),
  atan: defineValueFunction(Math.atan),
  sinh: defineValueFunction(Math.sinh),
  cosh: defineValueFunction(Math.cosh),
  tanh: defineValueFunction(Math.tanh),
  asinh: defineValueFunction(Math.asinh),
  acosh: defineValueFunction(Math.acosh),
  atanh: defineValueFunction(Math.atanh),
  deg: defineValueFunction((value) => value * inDegrees),
  rad: defineValueFunction((value) => value / inDegrees),
  clamp: defineValueFunction(
    (value, least, most) => (most! < least! ? null : Math.max(least!, Math.min(most!, value))),
    2,
  ),
  clamp_min: defineValueFunction((value, least) => Math.max(least!, value), 1),
  clamp_max: defineValueFunction((value, most) => Math.min(most!, value), 1),
  year: ofDate((date) => date.getUTCFullYear()),
  month: ofDate((date) => date.getUTCMonth() + 1),
  day_of_month: ofDate((date) => date.getUTCDate()),
  day_of_week: ofDate((date) => date.getUTCDay()),
  day_of_year: ofDate((date) => Math.floor((date.getTime() - Date.UTC(date.getUTCFullYear(), 0)) / DAY) + 1),
  days_in_month: ofDate((date) => new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1, 0)).getUTCDate()),
  hour: ofDate((date) => date.getUTCHours()),
  minute: ofDate((date) => date.getUTCMinutes()),
}
