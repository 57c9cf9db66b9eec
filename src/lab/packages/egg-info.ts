/**
 * Converts the requirements in an egg-info's requires.txt to the form of METADATA. A heading such as
 * `[redis:python_version < "3.9"]` holds an extra and a marker. Source:
 * https://setuptools.pypa.io/en/latest/deprecated/python_eggs.html#requires-txt
 */
export function parseEggRequires(text: string): string[] {
  let condition = ''
  return text
    .split(/\r?\n/)
    .map((line) => line.trim())
    .flatMap((line) => {
      const heading = /^\[(?<extra>[^:\]]*)(?::(?<marker>.*))?\]$/.exec(line)?.groups
      if (!heading) return line === '' ? [] : [condition === '' ? line : `${line} ; ${condition}`]
      const { extra = '', marker = '' } = heading
      condition = [extra === '' ? '' : `extra == "${extra}"`, marker === '' ? '' : `(${marker})`]
        .filter(Boolean)
        .join(' and ')
      return []
    })
}
