import { numberText, shareText } from '../../../../views/reducers/index.ts'

/** 4.2/s, 1,250/s */
export const rateText = (rate: number): string =>
  `${rate < 100 ? Number(rate.toPrecision(2)) : numberText(Math.round(rate))}/s`

/** Rounding must not hide the one request that failed, or the one that did not. */
export function errorsText(share: number): string {
  if (share > 0 && share < 0.001) return '< 0.1 %'
  return share > 0.99 && share < 1 ? '> 99 %' : shareText(share)
}
