/** The address of the compressed file (tools/vite/gzipped.ts). */
declare module '*?gzipped' {
  const url: string
  export default url
}
