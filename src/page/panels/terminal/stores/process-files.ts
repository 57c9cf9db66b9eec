/**
 * Python that prints what a process sees on its disk. It is one expression, so it leaves no name behind in the module
 * where it runs.
 */

const at = (path: string): string => `__import__("pathlib").Path(${JSON.stringify(path)})`

export const buildListDirScript = (folder: string): string =>
  `print(*sorted(one.name + "/" * one.is_dir() for one in ${at(folder)}.iterdir()), sep="\\n")`

export const buildReadFileScript = (file: string): string => `print(${at(file)}.read_text(errors="replace"), end="")`
