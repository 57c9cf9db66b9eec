import { createHighlighterCoreSync, type HighlighterCore } from 'shiki/core'
import { createJavaScriptRegexEngine } from 'shiki/engine/javascript'
import bash from 'shiki/langs/bash.mjs'
import docker from 'shiki/langs/docker.mjs'
import json from 'shiki/langs/json.mjs'
import python from 'shiki/langs/python.mjs'
import toml from 'shiki/langs/toml.mjs'
import yaml from 'shiki/langs/yaml.mjs'
import dark from 'shiki/themes/github-dark-default.mjs'
import light from 'shiki/themes/github-light-default.mjs'
import { memoize } from '../../lib/memoize.ts'

const NAMES: Record<string, string> = {
  python: 'python',
  py: 'python',
  yaml: 'yaml',
  yml: 'yaml',
  toml: 'toml',
  json: 'json',
  bash: 'bash',
  sh: 'bash',
  docker: 'docker',
  dockerfile: 'docker',
}

/** The languages that a fence can name. */
export const LANGUAGES = Object.keys(NAMES)

let highlighter: HighlighterCore | null = null

/**
 * Returns code as `<pre class="shiki">` for both themes: each token has --shiki-light and --shiki-dark, and the page's
 * style sheet selects one. An unknown language becomes plain text. The editor for lessons reads a text again after
 * each edit, so the latest results are kept.
 */
export const highlight = memoize(highlightAnew, 200)

function highlightAnew(code: string, language: string): string {
  // The JavaScript engine, because it needs neither WebAssembly nor a promise.
  highlighter ??= createHighlighterCoreSync({
    engine: createJavaScriptRegexEngine(),
    langs: [bash, docker, json, python, toml, yaml],
    themes: [light, dark],
  })
  return highlighter.codeToHtml(code.replace(/\n$/, ''), {
    lang: NAMES[language] ?? 'text',
    themes: { light: 'github-light-default', dark: 'github-dark-default' },
    defaultColor: false,
    // No time limit. Otherwise a slow line would lose its colours on a busy machine, and a lesson would differ between
    // builds.
    tokenizeTimeLimit: 0,
  })
}
