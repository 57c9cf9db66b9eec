import type { IntOrString, Labels, LabelSelector } from '../../contract/kubernetes.ts'
import { forbidden, forEach, invalid, required, when, type FieldError } from './field-errors.ts'

/** The formats of names, labels and ports. Source: apimachinery/pkg/util/validation/validation.go */

/** Returns what is wrong with a text. */
export type Format = (text: string) => string[]

const format =
  (longest: number, pattern: string, rule: string, ...examples: string[]): Format =>
  (text) => [
    ...(text.length > longest ? [`must be no more than ${longest} characters`] : []),
    ...(new RegExp(`^(?:${pattern})$`).test(text.slice(0, 1000))
      ? []
      : [
          `${rule} (e.g. ${examples.map((one) => `'${one}', `).join(' or ')}regex used for validation is '${pattern}')`,
        ]),
  ]

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'
const QUALIFIED = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'
const ENDS = 'and must start and end with an alphanumeric character'

export const subdomain = format(
  253,
  `${LABEL}(\\.${LABEL})*`,
  `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', ${ENDS}`,
  'example.com',
)

const plainLabel = format(
  63,
  LABEL,
  `a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', ${ENDS}`,
  'my-name',
  '123-abc',
)

export const dnsLabel: Format = (text) =>
  text.includes('.') && subdomain(text).length === 0 ? ['must not contain dots'] : plainLabel(text)

export const serviceName = format(
  63,
  '[a-z]([-a-z0-9]*[a-z0-9])?',
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character",
  'my-name',
  'abc-123',
)

export const configKey = format(
  253,
  '[-._a-zA-Z0-9]+',
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
  'key.name',
  'KEY_NAME',
  'key-name',
)

export const headerName = format(
  Infinity,
  '[-A-Za-z0-9]+',
  "a valid HTTP header must consist of alphanumeric characters or '-'",
  'X-Header-Name',
)

export const percentage = format(
  Infinity,
  '[0-9]+%',
  "a valid percent string must be a numeric string followed by an ending '%'",
  '1%',
  '93%',
)

export const variableName: Format = (text) =>
  /^[ -<>-~]*$/.test(text)
    ? []
    : ["a valid environment variable name must consist only of printable ASCII characters other than '='"]

const labelValue = format(
  63,
  `(${QUALIFIED})?`,
  `a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', ${ENDS}`,
  'MyValue',
  'my_value',
  '12345',
)

const namePart = format(
  63,
  QUALIFIED,
  `must consist of alphanumeric characters, '-', '_' or '.', ${ENDS}`,
  'MyName',
  'my.name',
  '123-abc',
)

const qualifiedName: Format = (text) => {
  const slash = text.indexOf('/')
  const prefix = slash < 0 ? [] : slash === 0 ? ['must be non-empty'] : subdomain(text.slice(0, slash))
  const name = text.slice(slash + 1)
  return [
    ...prefix.map((detail) => `prefix part ${detail}`),
    ...[...(name === '' ? ['must be non-empty'] : []), ...namePart(name)].map((detail) => `name part ${detail}`),
  ]
}

export const portName: Format = (text) =>
  [
    text.length > 15 && 'must be no more than 15 characters',
    !/^[-a-z0-9]+$/.test(text) && 'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
    !/[a-z]/.test(text) && 'must contain at least one letter (a-z)',
    text.includes('--') && 'must not contain consecutive hyphens',
    /^-|-$/.test(text) && 'must not begin or end with a hyphen',
  ].filter((detail) => detail !== false)

export const validateFormat = (field: string, text: string | undefined, check: Format): FieldError[] =>
  check(text ?? '').flatMap((detail) => invalid(field, text ?? '', detail))

export const validateRequiredName = (field: string, text: string | undefined, check: Format): FieldError[] =>
  text ? validateFormat(field, text, check) : required(field)

export const validatePort = (field: string, port: IntOrString): FieldError[] =>
  typeof port === 'string'
    ? validateFormat(field, port, portName)
    : when(port < 1 || port > 65535, invalid(field, port, 'must be between 1 and 65535, inclusive'))

export const validateLabels = (field: string, labels: Labels = {}): FieldError[] =>
  Object.entries(labels).flatMap(([key, value]) => [
    ...validateFormat(field, key, qualifiedName),
    ...validateFormat(field, value, labelValue),
  ])

export const validateAnnotations = (field: string, annotations: Labels = {}): FieldError[] =>
  Object.keys(annotations).flatMap((key) => validateFormat(field, key, (text) => qualifiedName(text.toLowerCase())))

export const validateSelector = (field: string, { matchLabels, matchExpressions }: LabelSelector): FieldError[] => [
  ...validateLabels(`${field}.matchLabels`, matchLabels),
  ...forEach(`${field}.matchExpressions`, matchExpressions, ({ key, operator, values = [] }, at) => [
    operator === 'In' || operator === 'NotIn'
      ? when(values.length === 0, required(`${at}.values`, "must be specified when `operator` is 'In' or 'NotIn'"))
      : operator === 'Exists' || operator === 'DoesNotExist'
        ? when(
            values.length > 0,
            forbidden(`${at}.values`, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'"),
          )
        : invalid(`${at}.operator`, operator ?? '', 'not a valid selector operator'),
    validateFormat(`${at}.key`, key, qualifiedName),
    forEach(`${at}.values`, values, (value, place) => [validateFormat(place, value, labelValue)]),
  ]),
]
