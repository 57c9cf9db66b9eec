declare module 'monaco-editor/editor/editor.worker?worker&inline' {
  const EditorWorker: new () => Worker
  export default EditorWorker
}
