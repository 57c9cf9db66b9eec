/** The vocabulary in which schema.ts describes the API's types, and what a lab makes of each field. */

/** `any` is not looked into. `bytes` is text in base64. */
export type Primitive = 'string' | 'int32' | 'int64' | 'bool' | 'quantity' | 'intOrString' | 'bytes' | 'any'

export interface Struct {
  /** The type's name in Go, which the API server's errors mention. */
  struct: string
  fields: Record<string, Shape>
}

export type Shape =
  | Primitive
  | Struct
  | { list: Shape }
  | { map: Shape }
  /** Accepted and named in a note, unless it is empty or has the value that describes a lab anyway. */
  | { noEffect: Shape; unless?: unknown }
  /** A lab cannot do this, and ignoring it would mislead. The text is the way out. */
  | { refused: string; unless?: unknown }
  /** The API server sets it, and ignores what a manifest says. */
  | { assigned: true }

export const struct = (name: string, fields: Record<string, Shape>): Struct => ({ struct: name, fields })
export const list = (shape: Shape): Shape => ({ list: shape })
export const map = (shape: Shape): Shape => ({ map: shape })
export const noEffect = (shape: Shape, unless?: unknown): Shape => ({ noEffect: shape, unless })
export const refused = (wayOut: string, unless?: unknown): Shape => ({ refused: wayOut, unless })
export const ASSIGNED: Shape = { assigned: true }

/** The same shape for several fields, whose names are separated by spaces. */
export const each = (names: string, shape: Shape): Record<string, Shape> =>
  Object.fromEntries(names.split(' ').map((name) => [name, shape]))
