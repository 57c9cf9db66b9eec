import fs from 'node:fs'
import path from 'node:path'
import { ROOT } from '../../../src/node/system/paths.ts'

/** What main.go and ours.ts are asked. Times are in ms. */
export interface Question {
  series: { labels: Record<string, string>; times: number[]; values: string[] }[]
  rules: {
    files: Record<string, string>
    start: number
    end: number
    interval: number
    externalLabels: Record<string, string>
  }
  queries: { expr: string; start: number; end: number; step: number }[]
  templates: { text: string; labels: Record<string, string>; value: number }[]
}

export interface Answer {
  results: { error?: string; series?: { labels: Record<string, string>; times: number[]; values: string[] }[] }[]
  alerts: {
    time: number
    state: string
    labels: Record<string, string>
    annotations: Record<string, string>
    value: string
  }[]
  sent: { time: number; labels: Record<string, string>; starts: number; ends: number }[]
  templates: string[]
}

export const FOLDER = path.join(ROOT, 'tests/conformance/prometheus')
const linesOf = (name: string): string[] =>
  fs
    .readFileSync(path.join(FOLDER, name), 'utf8')
    .split('\n')
    .filter((line) => line !== '')

interface Recorded {
  start: number
  times: number[][]
  series: { labels: Record<string, string>; times: number; values: string }[]
}

/** The recorded series of twenty minutes, with expressions at four moments of them, rules and texts. */
export function readQuestion(): Question {
  const { start, times, series } = JSON.parse(fs.readFileSync(path.join(FOLDER, 'series.json'), 'utf8')) as Recorded
  const rules = fs.readdirSync(FOLDER).filter((name) => name.endsWith('.rules.yml'))
  return {
    series: series.map((one) => ({
      labels: one.labels,
      times: times[one.times]!.map((time) => start + time),
      values: one.values.split(' '),
    })),
    rules: {
      files: Object.fromEntries(rules.map((name) => [name, fs.readFileSync(path.join(FOLDER, name), 'utf8')])),
      start,
      end: start + 1_200_000,
      interval: 15_000,
      externalLabels: { region: 'eu' },
    },
    queries: linesOf('expressions.txt').map((expr) => ({
      expr,
      start: start + 100_000,
      end: start + 1_200_000,
      step: 366_000,
    })),
    templates: linesOf('templates.txt').flatMap((text) =>
      [1_234_567, 0.0425, 2].map((value) => ({
        text,
        labels: { instance: 'orders:8001', job: 'shop', path: '/a' },
        value,
      })),
    ),
  }
}
