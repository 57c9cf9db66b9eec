/**
 * What a Prometheus writes down, as the log carries it beside its events: text, which costs nothing until somebody asks
 * for it. A line `@1767225600000` is the time, in ms since 1970, of the values below it; `+7 [["__name__","up"]]` a new
 * series, with its number and its labels; `7 1` a value of it, and `7 -` its end.
 */
export type SampleLabels = readonly (readonly [name: string, value: string])[]

export const timeLine = (time: number): string => `@${time}`
export const seriesLine = (series: number, labels: SampleLabels): string => `+${series} ${JSON.stringify(labels)}`
export const valueLine = (series: number, value: number | null): string => `${series} ${value ?? '-'}`

/** Who reads them. `value`: null where the series ends. */
export interface SampleReader {
  series(series: number, labels: SampleLabels): void
  value(series: number, time: number, value: number | null): void
}

export function readSamples(text: string, reader: SampleReader): void {
  let time = 0
  for (const line of text.split('\n')) {
    const space = line.indexOf(' ')
    if (line.startsWith('@')) time = Number(line.slice(1))
    else if (line.startsWith('+'))
      reader.series(Number(line.slice(1, space)), JSON.parse(line.slice(space + 1)) as SampleLabels)
    else if (space > 0)
      reader.value(Number(line.slice(0, space)), time, line.endsWith('-') ? null : Number(line.slice(space + 1)))
  }
}
