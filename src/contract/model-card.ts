/**
 * What a model's card (model.yaml beside the model) says: for people, and so that the page can compare a run with the
 * training data.
 */
export interface ModelCard {
  /** The card's file in the project. */
  file: string
  model: string
  version: string
  /** SHA-256 of the model's file, in hexadecimal; null if the project has no such file. */
  hash: string | null
  /** What it predicts, in a sentence. */
  predicts: string
  /** In the order of the model's own: the columns of its tensors. */
  inputs: ModelField[]
  outputs: ModelField[]
  /** What it was trained on. */
  data: { about?: string; source?: string; licence?: string; rows?: number }
  /** Names and values, such as the mean absolute error. */
  figures: [name: string, value: string][]
  limits: string[]
  truth: GroundTruth | null
}

export interface ModelField {
  name: string
  unit: string
  about: string
  /** The least and the greatest value that the model was made for. */
  range: [number, number] | null
  training: Distribution | null
}

/**
 * How the values were distributed in the training data. `quantiles`: from the least to the greatest, with the same
 * share of the rows between two neighbours. `shares`: the share of each value, for texts and for numbers of which there
 * are few.
 */
export type Distribution = { quantiles: number[] } | { shares: [value: string, share: number][] }

/** Where the log shows predictions, and what happened in truth. Both belong together by the field `id`. */
export interface GroundTruth {
  id: string
  prediction: FieldSource
  actual: FieldSource
}

/** A field of the requests of one kind and their responses, or of a topic's messages. */
export type FieldSource = { value: string } & ({ request: { method: string; path: string } } | { topic: string })
