/** Clears a canvas, matches its resolution to the screen, and returns a context that draws in CSS pixels. */
export function prepareCanvas(
  canvas: HTMLCanvasElement,
  width: number,
  height: number,
): CanvasRenderingContext2D | null {
  const scale = devicePixelRatio || 1
  const [across, down] = [Math.round(width * scale), Math.round(height * scale)]
  // Setting the size costs more than drawing, so do it only if it has changed.
  if (canvas.width !== across) canvas.width = across
  if (canvas.height !== down) canvas.height = down
  const ctx = canvas.getContext('2d')
  ctx?.setTransform(scale, 0, 0, scale, 0, 0)
  ctx?.clearRect(0, 0, width, height)
  return ctx
}
