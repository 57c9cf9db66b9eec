/** A pack is a compiled package of the sandbox that a program loads at its first import (docs/projects/PACKS.md). */
export interface Pack {
  name: string
  version: string
  /** What its extras need, as in its METADATA. */
  requires: readonly string[]
  /** What it brings, for the list of packs. */
  about: string
}

/** The row locks the pack's wheel for the sandbox's platform. */
export interface WheelPack extends Pack {
  file: string
  sha256: string
}

export const WHEEL_PACKS: readonly WheelPack[] = [
  {
    name: 'numpy',
    version: '2.6.0rc1',
    file: 'numpy-2.6.0rc1-cp314-cp314-pyemscripten_2026_0_wasm32.whl',
    sha256: 'e716de8a724cf127b8a0accf200d13cc1f985021dfa99894085ea60c16755da8',
    requires: [],
    about: 'arrays and numerical computing',
  },
  {
    name: 'msgspec',
    version: '0.23.0',
    file: 'msgspec-0.23.0-cp314-cp314-pyemscripten_2026_0_wasm32.whl',
    sha256: '1836f50ad87e7c56600b648a1b75c3bbcce62835cb1f489435fc5fee8d068831',
    requires: ['tomli_w; extra == "toml"', 'pyyaml; extra == "yaml"'],
    about: 'serialisation and validation for JSON and MessagePack',
  },
  {
    name: 'rpds-py',
    version: '2026.12.2',
    file: 'rpds_py-2026.12.2-cp314-cp314-pyemscripten_2026_0_wasm32.whl',
    sha256: '6fc6708368acfc35278c267228c1276ad9de9e00dcc4900771984c2a4bf6f7fd',
    requires: [],
    about: 'persistent data structures, which jsonschema needs',
  },
  {
    name: 'jiter',
    version: '0.21.0',
    file: 'jiter-0.21.0-cp314-cp314-pyemscripten_2026_0_wasm32.whl',
    sha256: '253c8c12f334c54b661029c3152c283276c6a31cafa26f0832692bed62022410',
    requires: [],
    about: 'a JSON parser, which the clients of OpenAI and Anthropic need',
  },
]

/** It has no wheel for the sandbox's platform, so python/cryptography stands in for it. */
export const CRYPTOGRAPHY: Pack = {
  name: 'cryptography',
  version: '51.0.1',
  requires: [],
  about: 'a stand-in with keys, signatures and encryption, which PyJWT needs for RS256',
}

export const PACKS: readonly Pack[] = [...WHEEL_PACKS, CRYPTOGRAPHY]

/** The modules that Python's standard library has dropped. They are loaded like a pack, but no project lists them. */
export const REMOVED_MODULES = 'removed-modules'

export const findPack = (name: string): Pack | undefined => PACKS.find((pack) => pack.name === name)

/** What a lab is read for. A lesson has a fixed set of packages, so that its checks give the same results everywhere. */
export type PackUse = 'lesson' | 'project'
