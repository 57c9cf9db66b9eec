export { randomUuid as uuid } from '../../uuid.ts'

/** An Amazon resource name in the lab's account. */
export const formatArn = (service: string, region: string, account: string, name: string): string =>
  `arn:aws:${service}:${region}:${account}:${name}`

/** The last part of an ARN or URL: the resource's own name. */
export const extractResourceName = (text: string): string => /[^:/]*$/.exec(text)![0]
